"""A file store that is silent, fails or hangs up: a sentence at once, and other pages go on."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from io import BytesIO
from time import monotonic

import pytest
from sqlalchemy import select
from sqlalchemy.exc import OperationalError

from portal.core.errors import Unavailable
from portal.core.wording import Sentence
from portal.extensions import db
from portal.models import Cluster, StoredFile
from portal.platform import file_store, files
from portal.platform.database import is_writing, transaction
from portal.web import panels
from tests.factories.base import days
from tests.support.file_store import KEYS, Bucket, bucket

PNG = (
    b"\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR\x00\x00\x00\x01\x00\x00\x00\x01\x08\x06\x00\x00\x00\x1f"
    b"\x15\xc4\x89\x00\x00\x00\rIDATx\x9cc\xf8\xcf\xc0\xf0\x1f\x00\x05\x00\x01\xff\x89\x99=\x1d"
    b"\x00\x00\x00\x00IEND\xaeB`\x82"
)


@pytest.fixture
def store(app, monkeypatch) -> Iterator[Bucket]:
    """A bucket elsewhere, whose silence is waited for half a second."""
    for name, value in KEYS.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr(file_store, "PROMPT", timedelta(seconds=0.5))
    monkeypatch.setattr(file_store, "TURN", 0.1)
    with bucket() as server:
        monkeypatch.setitem(app.config, "FILES_URL", "s3://cluster-files/portal")
        monkeypatch.setitem(app.config, "S3_ENDPOINT", server.address)
        file_store.init_app(app)
        yield server
    file_store.open_store.cache_clear()


@pytest.fixture
def logo(app, session, store) -> str:
    """The address of a public picture that is in the store."""
    session.commit()
    with app.app_context():
        upload = files.store_bytes(files.picture(PNG, "logo.png"))
        with transaction():
            cluster = db.session.scalars(select(Cluster)).one()
            kept = files.store_upload(upload, owner_type="cluster", owner_id=cluster.id, actor=None)
            return f"/files/{kept.id}"


@pytest.mark.parametrize("mode", ["silent", "failing", "cut", "empty", "missing"])
def test_a_picture_that_cannot_be_had_is_told_and_comes_back(store, logo, browser, mode):
    assert browser.client.get(logo).status_code == 200
    store.mode = mode
    page = browser.open("GET", logo, expect=503)
    assert "Files cannot be saved or fetched just now." in page.text
    assert browser.response.headers["Cache-Control"] == "no-store"
    store.mode = "well"
    browser.app.extensions["file_store"].silent_until = 0.0  # a while later
    assert browser.client.get(logo).status_code == 200


def test_while_the_store_is_silent_one_thread_stays_free_and_nobody_asks_again(app, store, logo):
    store.mode, store.request_count = "silent", 0
    threads = app.config["SETTINGS"].threads
    began = monotonic()
    with ThreadPoolExecutor(threads) as pool:
        pictures = [pool.submit(app.test_client().get, logo) for _ in range(3 * threads)]
        assert app.test_client().get("/").status_code == 200
        assert {each.result().status_code for each in pictures} == {503}
    assert monotonic() - began < 2
    assert store.request_count == threads - 1


def test_a_file_that_cannot_be_saved_is_told_at_its_question(store, browser, make, session):
    browser.sign_in(make.staff("administrator"))
    store.mode = "failing"
    answers = {"name": "Another name", "logo": (BytesIO(PNG), "logo.png")}
    page = browser.fill("site.edit_cluster", answers, expect=422)
    assert "Files cannot be saved just now. Choose it again in a few minutes" in page.text
    assert page.select_one("[name=name]")["value"] == "Another name"
    assert session.scalar(select(Cluster.name)) != "Another name"
    store.mode = "well"
    browser.fill("site.edit_cluster", {"logo": (BytesIO(PNG), "logo.png")})
    assert len(store.objects) == 1


def test_a_missing_bucket_is_named_to_administrators(store, browser, make):
    browser.sign_in(make.staff("administrator"))
    store.mode = "missing"
    page = browser.fill("site.edit_cluster", {"logo": (BytesIO(PNG), "logo.png")}, expect=422)
    assert "Files cannot be saved just now." in page.text
    assert file_store.NO_BUCKET in browser.get("site.desk").text


def test_nothing_counts_as_deleted_from_a_missing_bucket(app, store):
    store.mode = "missing"
    with app.app_context(), pytest.raises(Unavailable):
        file_store.delete("person/picture")


def test_a_file_is_deleted_at_the_address_at_which_it_was_stored(app, store, monkeypatch):
    monkeypatch.setitem(app.config, "S3_ENDPOINT", f"{store.address}/cluster-files")
    with app.app_context():
        file_store.write("person/picture", PNG)
        assert list(store.objects) == ["/cluster-files/cluster-files/portal/person/picture"]
        file_store.delete("person/picture")
    assert store.objects == {}


def test_a_missing_file_is_no_failure_of_the_store(store, logo, browser, make):
    store.objects.clear()
    browser.open("GET", logo, expect=404)
    browser.sign_in(make.staff("administrator"))
    assert "The file store" not in browser.get("site.desk").text


def test_bytes_leave_before_anybody_has_to_wait_for_the_database(
    store, browser, make, session, monkeypatch
):
    writing = []
    monkeypatch.setattr(file_store, "write", lambda *_: writing.append(is_writing()))
    browser.sign_in(make.staff("administrator"))
    browser.fill("site.edit_cluster", {"logo": (BytesIO(PNG), "logo.png")})
    assert writing == [False]


def test_a_refused_deed_leaves_no_bytes(store, browser, another_browser, make, session):
    browser.sign_in(make.staff("administrator"))
    another_browser.sign_in(make.staff("administrator"))
    seen = browser.get("site.edit_cluster").select_one("[name=edited_version]")["value"]
    another_browser.fill("site.edit_cluster", {"name": "Theirs"})
    answers = {"name": "Mine", "edited_version": seen, "logo": (BytesIO(PNG), "logo.png")}
    browser.fill("site.edit_cluster", answers, expect=409)
    assert store.objects == {}


def test_a_deed_that_fails_leaves_no_bytes(store, browser, make, monkeypatch):
    def fail(*_given, **_more):
        raise OperationalError("COMMIT", {}, Exception("disk full"))

    monkeypatch.setattr("portal.site.service.change_cluster", fail)
    browser.sign_in(make.staff("administrator"))
    browser.fill("site.edit_cluster", {"logo": (BytesIO(PNG), "logo.png")}, expect=503)
    assert store.objects == {}


def test_administrators_are_told_on_their_desk_what_to_do(store, logo, browser, make):
    store.mode = "failing"
    browser.open("GET", logo, expect=503)
    browser.sign_in(make.staff("editor"))
    assert "The file store does not answer" not in browser.get("site.desk").text
    browser.sign_in(make.staff("administrator"))
    assert "The file store does not answer as it should: see" in browser.get("site.desk").text


def test_an_outage_stands_above_what_is_overdue(store, logo, browser, make, monkeypatch):
    overdue = panels.DeskItem(
        title=Sentence("Renew"), why=Sentence("Late"), endpoint="site.desk", due=days(-30)
    )
    monkeypatch.setattr(panels, "DESK", [lambda **_: [overdue], *panels.DESK])
    store.mode = "failing"
    browser.open("GET", logo, expect=503)
    browser.sign_in(make.staff("administrator"))
    desk = browser.get("site.desk").select_one("main").text
    assert desk.index("The file store does not answer") < desk.index("Renew")


def test_a_folder_that_takes_no_file_has_advice_of_its_own(
    app, browser, make, monkeypatch, tmp_path
):
    (tmp_path / "files").mkdir()
    (tmp_path / "files" / "uploads").touch()  # root may write everywhere, but not below a file
    monkeypatch.setitem(app.config, "FILES_URL", str(tmp_path / "files"))
    browser.sign_in(make.staff("administrator"))
    browser.fill("site.edit_cluster", {"logo": (BytesIO(PNG), "logo.png")}, expect=422)
    desk = browser.get("site.desk").text
    assert "see that its disk has room, and that all in it belongs to the user" in desk
    assert "S3_ENDPOINT" not in desk
    failed = browser.get("site.failed_jobs").main.text
    assert "see that its disk has room" in failed
    assert "No failed work" not in failed


def test_a_file_that_the_store_lost_is_not_there(store, logo, browser, session):
    store.objects.clear()
    browser.open("GET", logo, expect=404)
    assert session.scalar(select(StoredFile.id))


def test_the_keys_of_a_store_may_come_from_a_windows_file(monkeypatch):
    for name, value in KEYS.items():
        monkeypatch.setenv(name, f"{value}\r")
    with bucket() as server:
        file_store.open_store("s3://from-windows", server.address).put("picture", b"bytes")
    assert server.objects == {"/from-windows/picture": b"bytes"}
