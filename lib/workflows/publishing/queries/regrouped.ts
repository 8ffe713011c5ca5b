import { z } from "zod"
import type { CardsToMove, Change, EventState, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { Regrouping } from "@/lib/core/people/schema/regrouping"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { groupedBy } from "@/lib/kernel/grouped"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { cardsByPerson, wayBackOf } from "../rules/regrouped"
import type { CarriedOut, NamedAnswer } from "../store/carry-out"
import { keptKeys } from "../store/kept-answers"
import { expectedLines } from "./late-told"
import { respondersTo } from "./responders"

const say = wordsOf("publishing")

const GROUP_FIELDS = ["groupId", "groupName", "groupShortName", "groupPosition"] as const
type InGroup = Pick<Participant, (typeof GROUP_FIELDS)[number]>
type Reading = Omit<Writing, "actor">

/** Somebody whose new delegation nobody has answered yet. `wayBack`: the keys of what followed the changes that this one takes back. */
export type Regrouped = Regrouping & {
  readonly name: string
  readonly was: InGroup
  readonly is: InGroup
  readonly cards: readonly CardsToMove[]
  readonly wayBack: readonly string[]
}

/** What publishing reads of LateChange.record. */
const ofRecord = z.object({
  subject: z.object({ id: z.string() }),
  group: z.object({ groupId: z.string() }).nullish(),
  newGroupId: z.string().nullable().default(null),
  answers: z.array(z.unknown()).default([]),
})

/** The changes of delegation that these late changes or their undos have answered, in their order. */
async function answeredAtDesk(tx: Tx, ids: readonly string[]) {
  const rows = await tx.lateChange.findMany({
    where: { id: { in: [...ids] } },
    select: { record: true, at: true, undoneAt: true },
    orderBy: { id: "asc" },
  })
  return rows
    .sort((a, b) => Number(a.undoneAt ?? a.at) - Number(b.undoneAt ?? b.at))
    .map(({ record, undoneAt }) => ({ ...ofRecord.parse(record), undoneAt }))
    .filter(({ group, answers }) => group && answers.length > 0)
    .map(({ subject: { id }, group, newGroupId, undoneAt }) => {
      const old = group?.groupId || null
      return undoneAt ? { id, from: newGroupId, to: old } : { id, from: old, to: newGroupId }
    })
}

type Compared = {
  /** The published plan. */
  readonly before: PlanSnapshot
  readonly after: Pick<PlanSnapshot, "seating" | "meetings"> & {
    readonly people: readonly (InGroup & { readonly id: string; readonly name: string })[]
  }
  /** The late changes that go out with `after`. */
  readonly changeIds: readonly string[]
}

/** Those whom a plan gives another delegation than the published one, as far as a late change has not answered that. Callers check permissions. */
export async function regroupedIn(
  tx: Tx,
  event: EventHead,
  { before, after, changeIds }: Compared,
  now: Date,
): Promise<Regrouped[]> {
  if (isSmallMeeting(event)) return []
  const atDesk = groupedBy(changeIds.length > 0 ? await answeredAtDesk(tx, changeIds) : [], ({ id }) => id)
  const published = new Map(before.people.map((person) => [person.id, person]))
  const moves = after.people.flatMap((is) => {
    const was = published.get(is.id)
    if (!was) return []
    let from = was.groupId
    for (const answered of atDesk.get(is.id) ?? []) if (answered.from === from) from = answered.to
    return from === is.groupId ? [] : [{ id: is.id, from, to: is.groupId, was, is }]
  })
  if (moves.length === 0) return []
  const groups = await tx.group.findMany({ where: { eventId: event.id } })
  const named = (groupId: string | null): InGroup => {
    const { name = "", shortName = "", position = 0 } = groups.find(({ id }) => id === groupId) ?? {}
    return { groupId, groupName: name, groupShortName: shortName, groupPosition: position }
  }
  const keys = await keptKeys(tx, event.id, "regrouping")
  const cards = cardsByPerson(before, after, moves.map(({ id }) => id).sort(), now)
  return moves.map(({ was, is, ...move }) => ({
    ...move,
    name: is.name,
    was: was.groupId === move.from ? pick(was, GROUP_FIELDS) : named(move.from),
    is: pick(is, GROUP_FIELDS),
    cards: cards.get(move.id) ?? [],
    wayBack: wayBackOf(move, keys),
  }))
}

/** The event with those of `all` who are `moved` in their new delegation, and the others in their old one, whatever the draft says by now. */
function withGroups(state: EventState, all: readonly Regrouped[], moved: readonly Regrouped[]): EventState {
  const groups = new Map([
    ...all.map(({ id, was }) => [id, was] as const),
    ...moved.map(({ id, is }) => [id, is] as const),
  ])
  const participants = state.participants.map((person) => {
    const group = groups.get(person.id)
    return group ? { ...person, ...group } : person
  })
  return { ...state, participants }
}

/** `state`: the draft. `done`: those of `all` whose answers have been carried out. */
type Among = { readonly state: EventState; readonly all: readonly Regrouped[]; readonly done: readonly Regrouped[] }

/**
 * What the nouns propose for one of those who change delegation. Answers that only describe the version are left out. Buses and beds
 * see the others where they still are. Roles see them all moved, so that none passes to somebody who leaves too.
 */
export async function answersToRegrouping(
  { tx, event, now }: Reading,
  person: Regrouped,
  { state, all, done }: Among,
): Promise<NamedAnswer[]> {
  const changeAfter = (moved: readonly Regrouped[]): Change => ({
    what: "delegation",
    event,
    now,
    subject: { id: person.id, name: person.name },
    before: withGroups(state, all, moved),
    after: withGroups(state, all, [...moved, person]),
    meetings: state.meetings.filter(({ id }) => person.cards.some(({ meetingId }) => meetingId === id)),
    moved: [],
    absence: null,
    renaming: null,
    lostRoom: null,
    cards: person.cards,
    chosen: () => undefined,
  })
  const asLast = changeAfter(all.filter((other) => other !== person))
  const inTurn = changeAfter(done)
  const answers: NamedAnswer[] = []
  for (const [by, responder] of respondersTo(new Set(["regrouped"]))) {
    const answer = await responder.answer(responder.passesRoles ? asLast : inTurn, tx)
    if (answer.apply || expectedLines(answer).length > 0) answers.push({ ...answer, by, responder })
  }
  return answers
}

/** The draft, and those of these people who are still on its list. */
export async function amongListed(
  { tx, event }: Reading,
  regrouped: readonly Regrouped[],
): Promise<Omit<Among, "done">> {
  const state = await stateOfEvent(event.id, tx)
  const listed = new Set(state.participants.map(({ id }) => id))
  return { state, all: regrouped.filter(({ id }) => listed.has(id)) }
}

/** What publishing these changes would do and tell, as things stand. Writes nothing. `only`: the ids of those to ask about. */
export async function whatWillFollow(
  reading: Reading,
  regrouped: readonly Regrouped[],
  only?: ReadonlySet<string>,
): Promise<Pick<CarriedOut, "parts" | "told">> {
  if (regrouped.length === 0) return { parts: [], told: [] }
  const among = await amongListed(reading, regrouped)
  const parts: CarriedOut["parts"] = []
  const notices: CarriedOut["told"] = []
  for (const person of among.all.filter(({ id }) => only?.has(id) ?? true)) {
    if (person.wayBack.length > 0) {
      const words = say((t) => t("regrouped.back", { name: person.name }))
      parts.push({ title: say((t) => t("regrouped.backTitle")), lines: [words] })
      notices.push({ id: person.id, words })
      continue
    }
    for (const answer of await answersToRegrouping(reading, person, { ...among, done: [] })) {
      const { responder, lines } = answer
      if (lines.length > 0) parts.push({ title: responder.title(), lines: lines.map(({ words }) => words) })
      notices.push(...expectedLines(answer))
    }
  }
  return { parts, told: notices }
}
