"""The order of locks in this room: applications by id, a decision or an offer, the cohort, aid."""

from portal.platform.locks import lock as lock
