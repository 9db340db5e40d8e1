"""Where the portal finds its own files, and where it keeps what it is given."""

import site
import sys
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1]
INSTALLED = (PACKAGE / "templates").is_dir()
#: The folder of templates, migrations and translations; a wheel has them inside the package.
ROOT = PACKAGE if INSTALLED else PACKAGE.parent


def default_instance() -> Path:
    """Return the instance folder where Flask puts it: in a checkout, or in `var` of the prefix."""
    if not INSTALLED:
        return ROOT / "instance"
    prefix = Path(sys.prefix).resolve()
    if not PACKAGE.is_relative_to(prefix):  # as after `pip install --user`
        prefix = Path(site.getuserbase())
    return prefix / "var" / "portal-instance"
