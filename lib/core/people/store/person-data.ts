import { pick } from "@/lib/kernel/pick"
import type { ParticipantInput, PersonValues } from "../schema"
import { PARTICIPATION_FIELDS, PERSON_FIELDS } from "../schema/fields"

type OfPerson = (typeof PERSON_FIELDS)[number]
type OfParticipation = (typeof PARTICIPATION_FIELDS)[number]

/** The columns stored with the person, for all events. */
export const personData = (values: Pick<PersonValues, OfPerson>) => pick(values, PERSON_FIELDS)

/** The columns stored with the participation in one event. The group is stored by id. */
export const participationData = (values: Pick<PersonValues, OfParticipation> | ParticipantInput) =>
  pick({ groupRole: null, ...values }, PARTICIPATION_FIELDS)
