"""Lists that are too long for a page go into the evidence whole, as documents."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from portal.core.slugs import slug
from portal.core.wording import N_
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.service.copied_documents import CopiedDocument
from portal.excellence.indicators.presentation import write_table
from portal.excellence.indicators.service import readings
from portal.excellence.indicators.service.readings import ValuesOfDay
from portal.models import Assessment, AssessmentDocument, Indicator
from portal.platform import files, indicators, language
from portal.platform.files import Upload
from portal.platform.indicators import ListedRow
from portal.web.exports import as_csv

TITLE = N_("The whole list, in English")


def work_out(
    assessment: Assessment, *, now: datetime
) -> tuple[ValuesOfDay, Sequence[CopiedDocument]]:
    """Work out all values, and store the long lists behind them, before the transaction."""
    assessed_indicators = [score.indicator for score in queries.scores(assessment)]
    at, values = indicators.as_of(now=now), {}
    lists: list[CopiedDocument] = []
    for key, calculation in indicators.CALCULATIONS.items():
        reading = calculation.work_out(at)
        values[key] = (reading.value, readings.as_json(reading))
        if reading.value is not None and len(reading.counted) > readings.MOST_LISTED:
            for indicator in (each for each in assessed_indicators if each.calculation == key):
                lists += store_list(indicator, reading.counted)
    return (at, values), lists


def store_list(indicator: Indicator, rows: Sequence[ListedRow]) -> Iterator[CopiedDocument]:
    """Store the rows behind a value as a file in each language."""
    listed = {"counted": readings.as_rows(rows, whole=True)}
    for each in language.LANGUAGES:
        with language.in_language(each):
            title, table = language.translate(TITLE), write_table(listed, indicator.calculation)
        name = f"{slug(f'{indicator.code} {title}')}.csv"
        file = Upload(content=as_csv(table), name=name, media_type="text/csv")
        upload = files.store_bytes(file, folder=AssessmentDocument.__tablename__)
        yield CopiedDocument(indicator_id=indicator.id, title=title, upload=upload)
