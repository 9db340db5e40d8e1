"""Several of a list, each with a box to tick."""

from wtforms import SelectMultipleField
from wtforms.widgets import CheckboxInput, ListWidget


class TickField(SelectMultipleField):  # type: ignore[misc]  # WTForms has no type hints
    """Several of a list, each with a box to tick."""

    widget = ListWidget(prefix_label=False)
    option_widget = CheckboxInput()
