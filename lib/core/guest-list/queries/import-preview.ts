import type { Translator } from "next-intl"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf, hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Ask, Judged } from "@/lib/core/imports/rules/judge"
import { notesWithoutRead } from "@/lib/core/imports/rules/kept-note"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { findUnremovable } from "@/lib/core/people/queries/hanging"
import { loadEnteredAnswers, loadFiledAnswers } from "@/lib/core/people/queries/origins"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { loadUnitNames } from "@/lib/core/people/queries/placeholders"
import { situationOf } from "@/lib/core/people/queries/situation"
import type { PersonRow } from "@/lib/core/people/rules/import/columns"
import { type EventWrites, planEventPeople } from "@/lib/core/people/rules/import/event-plan"
import { eventReader } from "@/lib/core/people/rules/import/event-reader"
import { withoutCancelled } from "@/lib/core/people/rules/import/latest"
import type { PeopleList } from "@/lib/core/people/rules/import/list"
import { isCancellation } from "@/lib/core/people/rules/import/registration-states"
import { askWithdrawn } from "@/lib/core/people/rules/import/withdrawn"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { LOCALES } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { forPrograms } from "@/lib/platform/for-programs"
import { wordsFor } from "@/lib/platform/messages"
import type { EventAsks } from "../rules/import/columns"
import { AnswerImport, type AnswerWrites } from "../rules/import/plan"
import { spellingKey } from "../rules/partners"
import { loadAttendees } from "./attendees"
import { loadQuestions } from "./questions"

export type ListWrites = EventWrites & { readonly answers?: AnswerWrites }
export type EventFile = ImportInput & { readonly eventId: string }

/** How many change delegation in a published event, and how many of them have a seat at a meeting to come. */
async function regroupedBy(tx: Tx, { people }: EventWrites, event: EventHead): Promise<FileNote[]> {
  const ids = people.flatMap(({ listed, changes }) =>
    listed && changes.some(({ field }) => field === "groupName") ? [listed.id] : [],
  )
  const isFollowed =
    ids.length > 0 &&
    !isSmallMeeting(event) &&
    (await tx.planVersion.count({ where: { eventId: event.id, status: "PUBLISHED" } })) > 0
  if (!isFollowed) return []
  const seated = await tx.seatAssignment.groupBy({
    by: ["participationId"],
    where: { participationId: { in: ids }, plan: { meeting: { cancelledAt: null, endsAt: { gt: clock.now() } } } },
  })
  return [{ code: "people_regrouped", data: { count: ids.length, seated: seated.length } }]
}

/** Names the new people without a sex where they could not share a room: the event has hotels, or lasts overnight and records the others' sex. */
async function missingSex(tx: Tx, { people }: EventWrites, eventId: string): Promise<FileNote[]> {
  const names = people.flatMap(({ listed, personId, values, placeholder }) =>
    placeholder || listed || personId || values.sex ? [] : values.name,
  )
  if (names.length === 0) return []
  const { startsOn, endsOn } = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    select: { startsOn: true, endsOn: true },
  })
  const othersHaveSex =
    people.some(({ values }) => values.sex) ||
    (await tx.participation.count({ where: { eventId, person: { sex: { not: null } } } })) > 0
  const lodges = (endsOn > startsOn && othersHaveSex) || (await tx.hotel.count({ where: { eventId } })) > 0
  return lodges ? listing("people_without_sex", names) : []
}

/** Whoever declines is imported with that reply, and only cancellations are left out. Adds the columns of replies to `headings`. */
const withReplies = (list: PeopleList, headings: Set<string>, derived: readonly string[]): PeopleList => ({
  ...list,
  derived: derived.join("|"),
  readStates(heading, texts, around) {
    const states = list.readStates?.(heading, texts, around) ?? null
    if (!states?.isSure || heading === "" || texts.length === 0 || texts.length > 10 || isCancellation(heading, ""))
      return states
    headings.add(heading)
    return { ...states, gone: states.gone.filter((text) => isCancellation(heading, text)), unknown: [] }
  },
})

const inEveryLanguage = (words: (t: Translator<"guestList">) => string): string[] =>
  forPrograms(() => LOCALES.map((locale) => words(wordsFor(locale, "guestList"))))

/** The columns of an export that are not read again. */
async function workedOutHeadings(tx: Tx, eventId: string): Promise<string[]> {
  const seated = await tx.meeting.findMany({
    where: { eventId, seatingPlan: { isNot: null } },
    select: { title: true },
  })
  return [
    ...inEveryLanguage((t) => t("columns.came")),
    ...seated.flatMap(({ title }) => inEveryLanguage((t) => t("columns.seat", { title }))),
  ]
}

async function loadAsks(
  tx: Tx,
  event: EventHead,
  known: Pick<EventAsks, "replyHeadings" | "groupNames" | "names">,
): Promise<EventAsks> {
  const meetings = await tx.meeting.findMany({ where: { eventId: event.id }, select: { title: true, scopeText: true } })
  const earlier = await tx.$queryRaw<{ days: string | null; party: string | null }[]>`
    SELECT DISTINCT imported->>'daysHeading' AS days, imported->>'partyHeading' AS party FROM "Participation" WHERE "eventId" = ${event.id}`
  const own = (column: "reply" | "days" | "guests" | "host"): string[] => inEveryLanguage((t) => t(`columns.${column}`))
  return {
    eventId: event.id,
    days: eventDays(event),
    questions: await loadQuestions(tx, event.id),
    sessions: meetings.flatMap(({ title, scopeText }) => [title, scopeText]).filter(Boolean),
    ...known,
    ticketHeadings: earlier.flatMap(({ days }) => days ?? []),
    partyHeadings: earlier.flatMap(({ party }) => party ?? []),
    ownHeadings: { reply: own("reply"), days: own("days"), guests: own("guests"), host: own("host") },
  }
}

/** Compares a file with the event as stored in `tx`. Callers check permissions. Refuses as `planImport`. */
export async function plannedImport(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  input: ImportInput,
): Promise<Outcome<Planned<ListWrites>>> {
  const groups = await groupsOf(event.id, tx)
  const { list: declared, context, readEntries } = eventReader(assemblyOf(event), groups)
  const replyHeadings = new Set<string>()
  const list = hasGuestList(event)
    ? withReplies(declared, replyHeadings, await workedOutHeadings(tx, event.id))
    : declared
  async function judge(rows: readonly PersonRow[], ask: Ask, gone: readonly PersonRow[]): Promise<Judged<ListWrites>> {
    const all = readEntries(rows, await loadUnitNames(tx, actor))
    const entries = hasGuestList(event) ? withoutCancelled(all, gone) : all
    const attendees = hasGuestList(event) ? await loadAttendees(tx, event.id) : []
    const names = new Set([...attendees, ...entries.map(({ values }) => values)].map(({ name }) => spellingKey(name)))
    const known = { replyHeadings, names, groupNames: groups.map(({ name }) => name) }
    const answers = hasGuestList(event) ? new AnswerImport(entries, await loadAsks(tx, event, known), ask) : null
    const situation = await situationOf(
      tx,
      actor,
      event,
      entries.map(({ values }) => values),
    )
    const entered = await loadEnteredAnswers(tx, event.id)
    const filed = await loadFiledAnswers(tx, event.id)
    const judged = planEventPeople(
      entries,
      { ...situation, entered, groups, words: list.words, joinsDoubles: true, trustsNames: hasGuestList(event) },
      gone,
      (people) => answers?.compare(people, { attendees, entered, filed, imported: situation.imported }),
    )
    const ids = judged.withdrawn.map(({ id }) => id)
    const { removed, notes } = askWithdrawn(judged.withdrawn, await findUnremovable(tx, event.id, ids), ask)
    return {
      writes: { ...judged.writes, removed, ...(answers && { answers: answers.writes() }) },
      others: (judged.others ?? 0) + removed.length,
      removed: removed.length,
      notes: [
        ...notes,
        ...judged.notes,
        ...(await regroupedBy(tx, judged.writes, event)),
        ...(await missingSex(tx, judged.writes, event.id)),
      ],
    }
  }
  return planImport(tx, { list, context, judge }, input)
}

/** What importing a file would do. Refusals: no_such_event, not_allowed, and as `planImport`. */
export async function previewImport(actor: Actor, input: EventFile): Promise<Outcome<Preview>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "people")) return refuse({ code: "not_allowed" })
  const planned = await plannedImport(db(), actor, access.event, input)
  if (!planned.ok) return planned
  const { preview, writes } = planned.value
  const read = writes.answers?.read ?? []
  if (read.length === 0) return accept(preview)
  return accept({ ...preview, notes: notesWithoutRead(preview, (heading) => read.includes(heading)) })
}

/** previewImport for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewImport>) =>
  encodeOutcome(await previewImport(...input))
