"""The copy of a mentor or a reviewer has what they said and wrote, and that of nobody else."""

import pytest

from portal.models import Service
from tests.support.own_data import in_copy


@pytest.mark.both_databases
def test_a_mentor_gets_their_hours_and_notes_and_the_company_does_not(
    app, session, make, mentoring, ola, founder
):
    mentor = mentoring.mentor
    mentor.trades = [make.Tag(label_en="Games")]
    make.MentorSession(
        mentor=mentor, booked=True, participation=mentoring.participation,
        booked_by_id=founder.id, staff_notes="Low on money.",
    )  # fmt: skip
    make.MentorSession(booked=True, staff_notes="Of another mentor.")
    session.commit()
    [hour], [following] = in_copy(app, ola, "mentor_sessions"), in_copy(app, ola, "mentorings")
    assert (hour["organisation"], hour["staff_notes"]) == ("Nordlys Graphics", "Low on money.")
    assert following["organisation"] == "Nordlys Graphics"
    assert in_copy(app, ola, "mentor_skills") == [{"skill": Service.EXPORT}]
    assert [row["label_en"] for row in in_copy(app, ola, "mentor_trades")] == ["Games"]
    assert in_copy(app, founder, "mentor_sessions") == []


@pytest.mark.both_databases
def test_a_reviewer_gets_the_reasons_for_their_scores(app, session, make, ola):
    application = make.Application(sent=True)
    stage = make.CallStage(call=application.call)
    criterion = make.RubricCriterion(stage=stage)
    form = make.FormVersion(call=application.call)
    revision = make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, submitted_by_id=make.Person().id
    )
    for person, comment in ((ola, "A thin team."), (make.Person(), "Of somebody else.")):
        reviewer = make.Reviewer(stage=stage, person=person)
        review = make.Review(reviewer=reviewer, application=application, revision=revision)
        make.ReviewScore(review_id=review.id, criterion=criterion, comment=comment)
    session.commit()
    assert [row["comment"] for row in in_copy(app, ola, "review_scores")] == ["A thin team."]
