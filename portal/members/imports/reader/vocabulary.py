"""What lists call the words that we keep, in English and in Norwegian."""

from collections.abc import Iterable, Mapping, Sequence
from typing import TypeVar

from portal.core.errors import Refused
from portal.core.vocabulary import Word
from portal.core.wording import N_, Sentence
from portal.models import AffiliationRole, OrganisationKind, SizeClass

W = TypeVar("W", bound=Word)

NO_SUCH_WORD = N_("Write one of these: %(words)s.")
NO_SUCH_ROLE = N_("%(reason)s If the column holds job titles, choose “%(title)s” for it.")

KINDS = {
    OrganisationKind.COMPANY: "bedrift|selskap|aksjeselskap|as|asa|ans|da|enk|nuf|sa|firma|"
    "business|foretak",
    OrganisationKind.STARTUP: "start up|oppstart|oppstartsbedrift|oppstartsselskap|gründerbedrift|"
    "gründerselskap",
    OrganisationKind.RESEARCH: "research|education|university|forskning|utdanning|"
    "forskning og utdanning|forskning eller utdanning|universitet|høyskole|forskningsinstitutt|"
    "institutt|research and education|akademia",
    OrganisationKind.PUBLIC: "public|offentlig|offentlig etat|offentlig virksomhet|kommune|"
    "fylkeskommune|etat|public sector|offentlig organ|offentlig sektor|orgl|komm|fylk|stat|kf|iks",
    OrganisationKind.FINANCE: "finans|bank|investor|kapital",
    OrganisationKind.ASSOCIATION: "forening|organisasjon|interesseorganisasjon|lag|klynge|cluster|"
    "stiftelse|fli|sti",
    OrganisationKind.OTHER: "annet|andre|øvrig",
}
SIZES = {
    SizeClass.MICRO: "mikro",
    SizeClass.SMALL: "liten|små",
    SizeClass.MEDIUM: "middels|mellomstor",
    SizeClass.LARGE: "stor",
}
ROLES = {
    AffiliationRole.ADMINISTRATOR: "admin|organisasjonsadministrator",
    AffiliationRole.REPRESENTATIVE: "representant",
    AffiliationRole.MEMBER: "medlem|kollega|ansatt|employee|colleague|medarbeider",
}
LANGUAGES = {"en": "en|english|engelsk|eng", "nb": "nb|no|nn|norsk|norwegian|bokmål|norsk bokmål|"
             "nynorsk|nor|nob"}  # fmt: skip


def find_word(text: str, names: Mapping[W, str]) -> W | None:
    """Find one of our words by its stored value, its label or a synonym."""
    for word, synonyms in names.items():
        if text.casefold() in (word.value, word.label.casefold(), *synonyms.split("|")):
            return word
    return None


def read_word(text: str, names: Mapping[W, str]) -> W:
    """Read one of our words, or refuse with the list of them."""
    if word := find_word(text, names):
        return word
    words = comma_list([Sentence(word.label) for word in names])
    raise Refused(Sentence(NO_SUCH_WORD, {"words": words}))


def comma_list(values: Sequence[object]) -> Sentence:
    """Put values into a sentence one after the other, with commas between them."""
    gaps = {f"word{number}": value for number, value in enumerate(values)}
    return Sentence(", ".join(f"%({gap})s" for gap in gaps), gaps)


def read_role(text: str) -> AffiliationRole:
    """Read what somebody may do for an organisation, which lists confuse with their job title."""
    try:
        return read_word(text, ROLES)
    except Refused as refusal:
        values = {"reason": refusal.reason, "title": Sentence(N_("Job title"))}
        raise Refused(Sentence(NO_SUCH_ROLE, values)) from refusal


def holds_titles(cells: Iterable[str]) -> bool:
    """Tell whether a column of roles holds none of ours: then these are job titles."""
    texts = {" ".join(cell.split()) for cell in cells} - {""}
    return bool(texts) and not any(find_word(text, ROLES) for text in texts)


def read_language(text: str) -> str:
    """Read the language in which somebody wants to be written to."""
    wanted = text.casefold()
    for language, called in LANGUAGES.items():
        if wanted in called.split("|"):
            return language
    raise Refused(Sentence(NO_SUCH_WORD, {"words": "English, Norsk"}))
