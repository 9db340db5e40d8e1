"""What the copy of somebody's data holds."""

from portal.platform import personal_data


def in_copy(app, person, key):
    """Return the rows of one kind in a person's copy."""
    subject = personal_data.DataSubject(id=person.id, name=person.name, addresses=(person.email,))
    with app.app_context():
        return list(personal_data.CATEGORIES[key].rows(subject))
