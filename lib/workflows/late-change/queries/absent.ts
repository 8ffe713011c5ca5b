import type { Change, EventState, Responder, Writing } from "@/lib/core/contracts/change"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import type { Participant } from "@/lib/core/people/schema"
import type { PresenceScope } from "@/lib/core/presence/rules/scope"
import { respondersTo } from "@/lib/workflows/publishing/queries/responders"
import type { NamedAnswer } from "@/lib/workflows/publishing/store/carry-out"
import { absenceOf, meetingsOf } from "../rules/touched"

/** `alsoGoing`: the ids of those who go with the same change, and so succeed nobody. */
export type Absent = {
  readonly person: Participant
  readonly scope: PresenceScope
  readonly substituteId: string | null
  readonly before: EventState
  readonly after: EventState
  readonly alsoGoing?: ReadonlySet<string>
  /** What the user has chosen, by "<noun>:<key of the line>". */
  readonly answers?: Readonly<Record<string, string>>
}

/**
 * What the nouns propose for an absence, before any review. Answers that only describe the next version are left out.
 * So is the choice of a chair or speaker, on which seats and that version depend: their lines stay open. `isAsked` picks the responders.
 */
export async function answersToAbsence(
  { tx, event, now }: Omit<Writing, "actor">,
  { person, scope, substituteId, before, after, alsoGoing, answers: choices = {} }: Absent,
  isAsked: (responder: Responder) => boolean = () => true,
): Promise<NamedAnswer[]> {
  const absence = absenceOf(person, scope, substituteId, after)
  const change: Omit<Change, "chosen"> = {
    what: substituteId ? "substitute" : "leave",
    atOnce: true,
    event,
    now,
    subject: { id: person.id, name: person.name },
    before,
    after,
    meetings: meetingsOf(person.id, after.meetings, indexRoster(after.participants), scope, now),
    moved: [],
    absence: {
      ...absence,
      goes: alsoGoing?.has(person.id),
      together: alsoGoing && [...alsoGoing],
      others: (when) => absence.others(when).filter(({ id }) => !alsoGoing?.has(id)),
    },
    renaming: null,
    lostRoom: null,
    cards: [],
  }
  const answers: NamedAnswer[] = []
  for (const [by, responder] of respondersTo(new Set([substituteId ? "replaced" : "absent"]))) {
    if (!isAsked(responder)) continue
    const answer = await responder.answer(
      { ...change, chosen: (key) => (responder.beforeSeats ? "" : choices[`${responder.noun}:${key}`]) },
      tx,
    )
    if (answer.apply) answers.push({ ...answer, by, responder })
  }
  return answers
}
