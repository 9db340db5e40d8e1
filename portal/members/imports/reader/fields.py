"""What a list may tell of organisations, people and memberships, and what its columns are called.

A row tells of an organisation, of people in it, and of the organisation's membership, or of only
one or two of them.
"""

from dataclasses import dataclass

from portal.core.wording import N_
from portal.platform.spreadsheets import heading_key


@dataclass(frozen=True, kw_only=True)
class Field:
    """Something that a column may hold. `names` are headings it is known by, the surest first."""

    key: str
    label: str
    group: str
    names: tuple[str, ...]


ORGANISATION, PERSON, MEMBERSHIP = N_("Organisation"), N_("Person"), N_("Membership")

#: Key, label, what it is about, and headings between bars: ours in Norwegian, people's own, and
#: those of what people export from.
TABLE = (
    (
        "display_name", N_("Name of the organisation"), ORGANISATION,
        "navn på virksomheten|navn på organisasjonen|company|company name|organisation|"
        "organization|organisation name|organization name|organization 1 name|person organization|"
        "account name|account|business name|employer|current employer|associated company|"
        "member company|member name|customer name|customer|bedrift|bedriftsnavn|bedriftens navn|"
        "firma|firmanavn|selskap|selskapsnavn|virksomhet|organisasjon|organisasjonsnavn|"
        "organisasjonens navn|kunde|kundenavn|medlemsbedrift|medlemsnavn|arbeidsgiver|medlem|"
        "member",
    ),
    (
        "legal_name", N_("Full legal name"), ORGANISATION,
        "fullt juridisk navn|legal name|registered name|juridisk navn|registrert navn|foretaksnavn",
    ),
    (
        "number", N_("Organisation number"), ORGANISATION,
        "organisasjonsnummer|organization number|organisation no|organization no|org number|"
        "org no|registration number|company number|company registration number|company gov no|"
        "vat number|vat no|org nr|orgnummer|organisasjonsnr|foretaksnummer|mva nr|mva nummer",
    ),
    (
        "country", N_("Country"), ORGANISATION,
        "land|forretningsadresse land|country code|country region|company country|"
        "business country|business country region|billing country|mailing country|landkode|"
        "postadresse land",
    ),
    (
        "kind", N_("Kind of organisation"), ORGANISATION,
        "type virksomhet|slags organisasjon|organisation type|organization type|company type|"
        "type of organisation|organisasjonsform kode|organisasjonsform|selskapsform|"
        "type organisasjon|organisasjonstype|slag organisasjon|kind|type",
    ),
    (
        "size", N_("How many people work there"), ORGANISATION,
        "antall ansatte|number of employees|no of employees|employees|employee count|headcount|"
        "hvor mange som jobber der|ansatte|company size|size class|size|størrelse",
    ),
    (
        "place", N_("Town"), ORGANISATION,
        "sted|forretningsadresse poststed|forretningsadresse sted|company city|business city|city|"
        "billing city|mailing city|postal address city|poststed|postadresse poststed|"
        "postadresse sted|place|municipality|by|kommune|forretningsadresse kommune",
    ),
    (
        "website", N_("Website"), ORGANISATION,
        "nettsted|website url|company website|company domain name|web page|web|url|www|homepage|"
        "home page|nettside|hjemmeside|webside|nettadresse",
    ),
    (
        "standfirst", N_("In one sentence"), ORGANISATION,
        "med én setning|i én setning|short description|kort om|kort beskrivelse",
    ),
    (
        "person_name", N_("Name of the person"), PERSON,
        "navnet på personen|full name|contact name|contact person|primary contact|person name|"
        "person|contact|fullt navn|kontaktperson|kontaktnavn|personens navn|hovedkontakt|kontakt|"
        "representant|ansatt|navn på personen|daglig leder|leder|ceo|managing director|"
        "kontakt hos medlem",
    ),
    (
        "given_name", N_("First name"), PERSON,
        "fornavn|given name|person first name|contact first name|fname|kontakt fornavn",
    ),
    ("middle_name", N_("Middle name"), PERSON, "mellomnavn|additional name"),
    (
        "family_name", N_("Last name"), PERSON,
        "etternavn|surname|family name|person last name|contact last name|lname|kontakt etternavn",
    ),
    (
        "email", N_("E-mail"), PERSON,
        "e-post|e-mail address|primary email|email 1|e-mail 1 value|work email|person email work|"
        "person email|contact email|company email|e-postadresse|mail|mailadresse|e-post jobb|"
        "kontakt e-post|kontaktperson e-post|e-post kontaktperson",
    ),
    (
        "phone", N_("Phone"), PERSON,
        "telefon|mobile phone|mobile phone number|mobile|mobile number|cell phone|cell|"
        "phone number|telephone|telephone number|business phone|work phone|phone 1 value|"
        "person phone mobile|person phone work|person phone|primary phone|contact phone|mobil|"
        "mobilnr|mobilnummer|mobiltelefon|telefonnummer|telefonnr|tlf|tlf nr|telefon jobb",
    ),
    ("role", N_("Role"), PERSON, "rolle"),
    (
        "title", N_("Job title"), PERSON,
        "stilling|stillingstittel|position|organization title|organization 1 title|"
        "person job title|person title|jobbtittel|tittel|title",
    ),
    ("language", N_("Language"), PERSON, "språk|preferred language|målform"),
    (
        "tier", N_("Kind of membership"), MEMBERSHIP,
        "medlemskategori|membership level|membership type|membership tier|membership category|"
        "member type|membership|tier|level|medlemskap|medlemstype|medlemsnivå|slags medlemskap|"
        "type medlemskap|nivå|kategori",
    ),
    (
        "from_on", N_("First day of membership"), MEMBERSHIP,
        "første dag som medlem|member since|membership start date|join date|date joined|joined|"
        "valid from|start date|first day|from|start|innmeldt|innmeldt dato|innmeldingsdato|"
        "innmeldelsesdato|medlem fra|medlem siden|gyldig fra|fra dato|fra og med|startdato|"
        "første dag|fra",
    ),
    (
        "last_on", N_("Last day of membership"), MEMBERSHIP,
        "siste dag som medlem|medlem til|medlem til og med|medlemskap til|member until|"
        "membership end date|valid until|valid to|expiry date|expiration date|expires|paid until|"
        "end date|last day|until|to|end|gyldig til|utløper|utløpsdato|betalt til|til dato|"
        "til og med|sluttdato|siste dag|til",
    ),
    (
        "left_on", N_("Last day, for those who resigned"), MEMBERSHIP,
        "siste dag for dem som har meldt seg ut|siste dag for de som har meldt seg ut|resigned|"
        "resignation date|left|left on|utmeldt|utmeldt dato|utmeldingsdato|utmeldelsesdato",
    ),
    (
        "billing_email", N_("E-mail for invoices"), MEMBERSHIP,
        "e-post for fakturaer|invoice email|invoicing email|billing email|invoice e-mail|"
        "accounts email|faktura e-post|fakturaepost|e-post faktura|e-post til faktura|"
        "faktura mail|fakturamottaker e-post|regnskap e-post",
    ),
    (
        "invoice_reference", N_("Reference on invoices"), MEMBERSHIP,
        "referanse på fakturaer|invoice reference|billing reference|po number|purchase order|"
        "your reference|fakturareferanse|fakturamerking|deres referanse|deres ref|"
        "bestillingsnummer|innkjøpsordre|merkes med",
    ),
)  # fmt: skip

FIELDS = tuple(
    Field(
        key=key,
        label=label,
        group=group,
        names=tuple(heading_key(name) for name in (label, *names.split("|"))),
    )
    for key, label, group, names in TABLE
)
LABELS = {field.key: field.label for field in FIELDS}
#: Without any of these a list says nothing of anybody.
IDENTIFYING = {"display_name", "legal_name", "number", "email"}
#: What is kept of an organisation and of a person, beside what they are found by.
ORGANISATION_FACTS = (
    "display_name", "legal_name", "kind", "size", "place", "website", "standfirst",
)  # fmt: skip
PERSON_FACTS = ("person_name", "phone", "language")
#: Where the invoices of a member go, by the columns of a membership.
INVOICE_FIELDS = ("billing_email", "invoice_reference")
