"""What holds for the questions of a call: what may still change, and what an option is called."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from difflib import SequenceMatcher
from itertools import zip_longest

from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import (
    Call,
    CallState,
    FormState,
    FormVersion,
    Question,
    QuestionKind,
    Section,
)
from portal.platform.versions import short_hash

CHOICES = (QuestionKind.SINGLE, QuestionKind.MULTIPLE)
CHANGED = Sentence(N_("The draft was changed since you opened this page. Read it once more."))
FEWEST_OPTIONS = 2
#: More do not fit beside each other.
MOST_COLUMNS = 6
#: Above this similarity, two words count as spellings of the same word.
MISSPELLED = 0.85
#: What an answer has to fit, beside the words of its question and the options.
FITTED = ("required", "word_limit", "unit", "condition_key", "condition_code")
#: A page names the hidden fields of a question by its key and these; no key may look like one.
FIELD_ENDINGS = ("_version", "_seen", "_remove")


def not_editable(form: FormVersion) -> Sentence | None:
    """Say that questions are published and stay as they are, if so."""
    if form.state is FormState.DRAFT:
        return None
    return Sentence(N_("These questions are published and stay as they are. Begin a new version."))


def call_closed(call: Call, *, now: datetime) -> Sentence | None:
    """Refuse to change the questions of a call that has closed."""
    if call.state is CallState.DRAFT or (
        call.state is CallState.PUBLISHED and now < call.closes_at
    ):
        return None
    return Sentence(N_("This call has closed. Its questions stay as they were asked."))


def still_filled(section: Section) -> Sentence | None:
    """Refuse to remove a page that has questions."""
    if section.questions:
        return Sentence(N_("Move or remove the questions on this page first."))
    return None


def nothing_asked(sections: Sequence[Section]) -> Sentence | None:
    """Say that a call asks nothing, or has a page without questions, if so."""
    if not any(section.questions for section in sections):
        return Sentence(N_("Ask at least one question first."))
    if empty := [section for section in sections if not section.questions]:
        bare = N_("The page “%(title)s” has no questions. Add one or remove the page.")
        return Sentence(bare, {"title": Bilingual.of(empty[0], "title")})
    return None


def too_few_options(kind: QuestionKind, options: Sequence[object]) -> Sentence | None:
    """Say that there is nothing to choose between, if so."""
    if kind in CHOICES and len(options) < FEWEST_OPTIONS:
        return Sentence(N_("Write at least two options, each on its own line."))
    if kind is QuestionKind.ROWS and not 1 <= len(options) <= MOST_COLUMNS:
        return Sentence(N_("Write from one to six columns, each on its own line."))
    return None


def unmatched_options(english: Sequence[str], norwegian: Sequence[str]) -> Sentence | None:
    """Say that the two languages do not have the same options, if so."""
    if english and norwegian and len(english) != len(norwegian):
        return Sentence(
            N_("Write the same options in both languages, in the same order, or in one alone: there"
               " are %(en)s in English and %(nb)s in Norwegian."),
            {"en": len(english), "nb": len(norwegian)},
        )  # fmt: skip
    if any(len({text.casefold() for text in each}) != len(each) for each in (english, norwegian)):
        return Sentence(N_("Two options are called the same. Give each its own name."))
    return None


def options_with_codes(
    english: Sequence[str],
    norwegian: Sequence[str],
    *,
    existing: Sequence[dict[str, str]] = (),
    are_columns: bool = False,
) -> list[dict[str, str]]:
    """Return options with their codes, which stay when an option is moved or its spelling mended.

    An option with the same text keeps its code wherever it stands; one at the same place does where
    it is the same in either language, but for its spelling. Any other is new: answers are kept by
    code, and nobody who chose one option has chosen the next. The texts are the English ones where
    there are and were any. A column of a table also stays the same when its heading gets longer or
    shorter, unless two new headings are like it.
    """
    stays_english = english and any(option["en"] for option in existing)
    texts, language = (english, "en") if stays_english or not norwegian else (norwegian, "nb")
    by_text = {option[language]: option["code"] for option in existing if option[language]}
    codes = [by_text.get(text) for text in texts]
    pairs = list(zip_longest(english, norwegian, fillvalue=""))
    for place, option in enumerate(existing[: len(texts)]):
        same = any(map(is_respelled, (option["en"], option["nb"]), pairs[place]))
        alike = [text for text in texts if text not in by_text and overlaps(option[language], text)]
        same |= are_columns and alike == [texts[place]]
        if codes[place] is None and option[language] not in texts and same:
            codes[place] = option["code"]
    for place, code in enumerate(codes):
        if code is None:
            taken = {code for code in codes if code} | {option["code"] for option in existing}
            codes[place] = distinct_name(slug((english or norwegian)[place]) or "option", taken)
    return [
        {"code": code or "", "en": en, "nb": nb}
        for code, (en, nb) in zip(codes, pairs, strict=True)
    ]


def overlaps(one: str, other: str) -> bool:
    """Tell whether one heading is a part of another, as “Name” is of “Full name”."""
    shorter, longer = sorted((one.casefold(), other.casefold()), key=len)
    return bool(shorter) and shorter in longer


def changed_questions(before: Iterable[Question], after: Iterable[Question]) -> Sequence[Question]:
    """Return the questions of a new version that nobody has answered as they stand in it."""
    by_key = {question.key: question for question in before}
    return [
        question
        for question in after
        if question.key not in by_key or asks_something_else(by_key[question.key], question)
    ]


def asks_something_else(before: Question, after: Question) -> bool:
    """Tell whether an answer to a question may not fit it any more."""
    if not has_same_label(before, after):
        return True
    codes, now = ({option["code"] for option in each.options} for each in (before, after))
    return codes != now or any(getattr(before, name) != getattr(after, name) for name in FITTED)


def has_same_label(before: Question, after: Question) -> bool:
    """Tell whether a question has the words that it had in one language, but for their spelling."""
    labels = ((before.label_en, after.label_en), (before.label_nb, after.label_nb))
    return any(is_respelled(*each) for each in labels)


def is_respelled(before: str, after: str) -> bool:
    """Tell whether a text says the same as before, but for its spelling."""
    old, new = before.casefold().split(), after.casefold().split()
    if "".join(old) == "".join(new):
        return bool(old)
    return len(old) == len(new) and all(map(is_misspelled, old, new))


def is_misspelled(one: str, other: str) -> bool:
    """Tell whether two words differ by a typo. “Enig” and “uenig” do not, nor “5” and “50”."""
    if one == other:
        return True
    if one[0] != other[0] or any(map(str.isdigit, one + other)):
        return False
    return SequenceMatcher(None, one, other).ratio() > MISSPELLED


def key_for(label: str, taken: Sequence[str]) -> str:
    """Return the permanent key under which answers to a new question are stored."""
    key = slug(label, between="_")[:40].strip("_") or "question"
    return distinct_name(key, [*taken, key] if key.endswith(FIELD_ENDINGS) else taken, between="_")


def fingerprint(form: FormVersion | None) -> str:
    """Return a short hash of what is asked, to detect changes since a page was read."""
    parts = [*form.sections, *form.questions] if form else []
    return short_hash([(part.id, part.version) for part in parts])
