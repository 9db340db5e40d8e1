"""The keys of the staff who act in several scenes."""

#: Looks after members, governance and the label.
OFFICE = "membership"
#: Leads the programmes and the AI centre, and approves decisions.
PROGRAMME_LEAD = "programmes"
#: Prepares decisions and plans reviews.
PROGRAMME_MANAGER = "jonas"
