import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodyFor, membersOn } from "@/lib/core/directory/queries/bodies"
import { plannedMembers } from "@/lib/core/directory/queries/import-members"
import type { DirectoryWrite } from "@/lib/core/directory/rules/import-plan"
import type { BodyHead, BodyMemberRow } from "@/lib/core/directory/schema/body"
import { mayRunEvent, maySeeEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { latestTermId } from "@/lib/core/events/rules/terms"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { ImportInput, Planned } from "@/lib/core/imports/queries/plan"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import { STILL_OPEN } from "@/lib/follow-up/follow-up/schema/item"
import type { UserActor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import type { FileNote } from "@/lib/kernel/file-note"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, type Tx } from "@/lib/platform/db"
import { STILL_TO_DO } from "@/lib/session/tasks/queries/tasks"
import { hasPostIn, placeInTerm, renumber } from "./rules"
import { NEW_TERM, type NewTerm } from "./schema"

export type NewTermFile = NewTerm & ImportInput
type ComingEvent = { id: string; kind: string; title: string; bodyId: string | null }

/** `own`: the body's meetings with their new titles. `eventIds`: these, and the other events that have invited its members. */
export type TermPlan = {
  readonly list: Planned<DirectoryWrite[]>
  readonly own: readonly (ComingEvent & { number: number })[]
  readonly eventIds: readonly string[]
}

/** Unlike other notes of an import, these name everybody. */
const note = (code: string, names: readonly string[]): FileNote[] =>
  names.length > 0 ? [{ code, data: { count: names.length, names: { list: [...names] } } }] : []

/** The events of a body or with its members that begin on or after a day, and are neither begun nor cancelled. */
const comingEvents = (tx: Tx, { bodyId, day }: NewTerm, now: Date): Promise<ComingEvent[]> =>
  tx.event.findMany({
    where: {
      OR: [{ bodyId }, { takenBodies: { some: { bodyId } } }],
      archivedAt: null,
      startsOn: { gte: day },
      meetings: { none: { startsAt: { lte: now }, cancelledAt: null } },
      meetingStates: { none: { phase: "closed" } },
      NOT: { kind: "meeting", meetings: { none: { cancelledAt: null } } },
    },
    select: { id: true, kind: true, title: true, bodyId: true },
    orderBy: [{ startsOn: "asc" }, { number: "asc" }, { id: "asc" }],
  })

/** The open tasks, follow-up items and links of those who leave, as far as the actor sees them. */
async function leftBehind(
  tx: Tx,
  actor: UserActor,
  leavers: readonly BodyMemberRow[],
  day: string,
): Promise<FileNote[]> {
  const personId = { in: leavers.map((member) => member.personId) }
  const event = { ...visibleEvents(actor), archivedAt: null }
  const tasks = await tx.task.findMany({
    where: { ...STILL_TO_DO, event, owner: { personId } },
    select: {
      title: true,
      event: { select: { title: true } },
      owner: { select: { person: { select: { name: true } } } },
    },
    orderBy: { id: "asc" },
  })
  const items = await tx.followUpItem.findMany({
    where: { ownerId: personId, state: { in: [...STILL_OPEN] } },
    select: { title: true, owner: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  const standing = await tx.standingLink.findMany({ where: { personId, revokedAt: null }, select: { personId: true } })
  const personal = await tx.personalLink.findMany({
    where: { revokedAt: null, participation: { personId, event: { ...event, endsOn: { gte: day } } } },
    select: { participation: { select: { personId: true } } },
  })
  const linked = new Set([...standing, ...personal.map((link) => link.participation)].map((row) => row.personId))
  return [
    ...note("term_tasks", [
      ...tasks.map((task) => [task.owner?.person.name, task.event.title, task.title].join(" · ")),
      ...items.map((item) => [item.owner?.name, item.title].join(" · ")),
    ]),
    ...note(
      "term_links",
      leavers.filter((member) => linked.has(member.personId)).map(({ name }) => name),
    ),
  ]
}

async function checkNewTerm(tx: Tx, body: BodyHead, { term, day }: NewTerm): Promise<Outcome<null>> {
  if ((await tx.veteranRoll.count({ where: { bodyId: body.id } })) > 0) return refuse({ code: "roll_has_no_term" })
  if (latestTermId(await loadTerms(tx), body.id) !== body.id) return refuse({ code: "term_has_successor" })
  if (term === body.term) return refuse({ code: "term_unchanged" })
  const previous = await tx.body.findFirst({ where: { next: { some: { id: body.id } } }, select: { lastDay: true } })
  const began = previous?.lastDay ? dayAfter(previous.lastDay, 1) : ""
  return day > began ? accept(null) : refuse({ code: "term_too_early", day: began })
}

function memberLabel(write: DirectoryWrite): string {
  const { role, rank } = placeInTerm(write)
  return [write.values.name, role, rank].filter(Boolean).join(" · ")
}

/** What a change of term would do. Callers check the right. Refusals: term_meetings_of_others, and as `checkNewTerm` and `plannedMembers`. */
export async function planNewTerm(
  tx: Tx,
  actor: UserActor,
  body: BodyHead,
  input: NewTermFile,
  now: Date,
): Promise<Outcome<TermPlan>> {
  const checked = await checkNewTerm(tx, body, input)
  if (!checked.ok) return checked
  const events = await comingEvents(tx, input, now)
  const own = renumber(
    events.filter(({ bodyId }) => bodyId === body.id),
    body.term,
    input.term,
  )
  const inviting: string[] = []
  for (const { id, bodyId, title } of events) {
    const access = await eventFor(actor, id, tx)
    if (bodyId === body.id && !(access && mayRunEvent(actor, access.membership)))
      return refuse({ code: "term_meetings_of_others" })
    if (bodyId !== body.id && access) inviting.push(title)
  }
  const planned = await plannedMembers(tx, actor, body, input, now, input.day)
  if (!planned.ok) return planned
  const { writes, preview } = planned.value
  const staying = new Set(writes.map(({ personId }) => personId))
  const members = await membersOn(actor, body.id, dayAfter(input.day, -1), tx)
  // A row that is not read yet may be that of a member.
  const isRead = preview.counts.error + preview.counts.waiting === 0
  const leavers = isRead ? members.filter(({ personId }) => !staying.has(personId)) : []
  const notes: FileNote[] = [
    { code: "term_begins", data: { term: input.term, day: input.day } },
    ...note("term_stay", writes.filter(({ listed }) => listed).map(memberLabel)),
    ...note("term_join", writes.filter(({ listed }) => !listed).map(memberLabel)),
    ...note(
      "term_leave",
      leavers.map(({ name }) => name),
    ),
    ...note(
      "term_posts",
      leavers.filter((member) => hasPostIn(body, member)).map((member) => `${member.name} · ${unitAndPost(member)}`),
    ),
    ...note(
      "term_meetings",
      own.filter(({ kind }) => kind === "meeting").map(({ title }) => title),
    ),
    ...note("term_offers", [...own.filter(({ kind }) => kind !== "meeting").map(({ title }) => title), ...inviting]),
    ...(await leftBehind(tx, actor, leavers, input.day)),
    ...preview.notes,
  ]
  // Those who stay unchanged join the new term too.
  const others = writes.length - preview.counts.create - preview.counts.update
  const list = { ...planned.value, preview: { ...preview, notes, others } }
  return accept({ list, own, eventIds: events.map(({ id }) => id) })
}

/** Refusals: no_such_body, not_allowed, and as `planNewTerm`. */
export async function previewNewTerm(actor: UserActor, input: NewTermFile, now: Date): Promise<Outcome<Preview>> {
  const body = await bodyFor(actor, input.bodyId)
  if (!body) return refuse({ code: "no_such_body" })
  if (!mayRunDirectory(actor)) return refuse({ code: "not_allowed" })
  const plan = await planNewTerm(db(), actor, body, input, now)
  return plan.ok ? accept(plan.value.list.preview) : plan
}

/** previewNewTerm for the way to the browser. */
export const encodedTermPreview = async (...input: Parameters<typeof previewNewTerm>) =>
  encodeOutcome(await previewNewTerm(...input))

/** The id of the step that ended a term. Null if it is undone, no longer kept, or not the actor's to undo. */
export async function termStepFor(actor: UserActor, bodyId: string): Promise<string | null> {
  const step = await db().step.findFirst({
    where: {
      eventId: OFFICE_ID,
      area: "directory",
      undoneAt: null,
      byId: maySeeEvent(actor, null) ? undefined : actor.id,
      words: { path: ["action"], equals: NEW_TERM },
      data: { path: ["subject", "id"], equals: bodyId },
    },
    select: { id: true },
  })
  return step && String(step.id)
}
