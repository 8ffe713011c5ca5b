import type { z } from "zod"
import type { EventHead } from "@/lib/core/events/schema"
import { dayText } from "@/lib/core/guest-list/rules/words"
import { collectMessageKeys } from "@/lib/core/notices/store/written-keys"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import type { Consequences } from "@/lib/kernel/editing"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { shortDay } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { collectConsequences, digestOf, merged } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { settleEntries } from "@/lib/session/invitations/store/waiting-entries"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { loadSeries } from "@/lib/session/series/queries/series"
import { isHeld } from "@/lib/session/series/rules/dates"
import type { HeldDate } from "@/lib/session/series/schema"
import { unlistedId } from "@/lib/session/tasks/schema/choices"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { findParts, PlanPair } from "@/lib/workflows/review/rules/compare"
import { describePart } from "@/lib/workflows/review/rules/sentences"
import type { Messages } from "@/lib/workflows/review/schema"
import { previewMessages } from "@/lib/workflows/review/store/samples"
import { checkerFor, roomObstacle, smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import type { reviewCorrectionInput } from "@/lib/workflows/small-meetings/schema"
import { correctDates } from "@/lib/workflows/small-meetings/store/series-change"
import { tryEdit } from "./edit-plan"

export type CorrectionReview = {
  readonly changes: readonly string[]
  /** The open tasks of those whom the edit removes, in words, and who could take them. */
  readonly leftTasks: readonly string[]
  readonly heirs: readonly { readonly id: string; readonly name: string }[]
  readonly consequences: Consequences["parts"]
  /** Sent with the save, so that it does not ask about the consequences again. */
  readonly agreed: string
  readonly messages: Messages
  /** Who checks the messages before they go out; "" = nobody. */
  readonly checkerName: string
  /** Nobody is told until the room is secured. */
  readonly waitsForRoom: boolean
}

/** The event only carries the meeting, so its title and days are not named twice. Nor are those whose place in the order shifts. */
function describeChanges(was: PlanSnapshot, is: PlanSnapshot, locale: Locale): string[] {
  const pair = new PlanPair(was, is)
  const t = wordsFor(locale, "review")
  const [before, after] = [was, is].map(
    ({ meetings }) => new Set(meetings.flatMap(({ attend, chair }) => [...attend, ...chair])),
  )
  const sentences = findParts(pair).flatMap((part) => {
    const { kind, id } = part
    if (kind !== "person") return kind === "event" ? [] : describePart(pair, part, { t, locale })
    const name = (pair.people.is.get(id) ?? pair.people.was.get(id))?.name ?? ""
    if (before?.has(id) !== after?.has(id))
      return t(after?.has(id) ? "parts.person.added" : "parts.person.removed", { name })
    return pair.changesScope(id) ? describePart(pair, part, { t, locale }) : []
  })
  return [...new Set(sentences)]
}

const ATTENDS: Prisma.ParticipationWhereInput = { category: { in: ["DEPUTY", "OBSERVER", "INVITED"] }, ...ON_LIST }

/** Call it before the edit. After the edit, its result says which open tasks belonged to somebody who has been removed. */
async function watchTasks(
  tx: Tx,
  actor: UserActor,
  event: EventHead,
  eventIds: readonly string[],
  locale: Locale,
): Promise<() => Promise<Pick<CorrectionReview, "leftTasks" | "heirs">>> {
  const tasks = await tx.task.findMany({
    where: { eventId: { in: [...eventIds] }, status: { not: "DONE" }, owner: ATTENDS },
    select: {
      title: true,
      ownerId: true,
      event: { select: { startsOn: true } },
      owner: { select: { person: { select: { name: true } } } },
    },
    orderBy: [{ event: { startsOn: "asc" } }, { id: "asc" }],
  })
  return async () => {
    const attendees = await tx.participation.findMany({
      where: { ...ATTENDS, OR: [{ eventId: event.id }, { id: { in: tasks.flatMap(({ ownerId }) => ownerId ?? []) } }] },
      select: { id: true, eventId: true, person: { select: { id: true, name: true, isPlaceholder: true } } },
      orderBy: { listNumber: "asc" },
    })
    const t = wordsFor(locale, "smallMeetings")
    const leftTasks = tasks
      .filter(({ ownerId }) => !attendees.some(({ id }) => id === ownerId))
      .map(({ title, owner, event: { startsOn } }) =>
        t("review.leftTask", { title, name: owner?.person.name ?? "", day: dayText(startsOn, locale) }),
      )
    const others = attendees
      .filter(({ eventId, person }) => eventId === event.id && !person.isPlaceholder && person.name !== actor.name)
      .map(({ person }) => ({ id: unlistedId("person", person.id), name: person.name }))
    return {
      leftTasks,
      heirs: leftTasks.length > 0 ? [{ id: unlistedId("user", actor.id), name: actor.name }, ...others] : [],
    }
  }
}

const loadDates = async (tx: Tx, eventId: string): Promise<HeldDate["meeting"][]> =>
  (await loadSeries(tx, eventId))?.dates.filter(isHeld).map(({ meeting }) => meeting) ?? []

/** The dates that a series gains and loses. */
function describeDates(
  was: readonly HeldDate["meeting"][],
  is: readonly HeldDate["meeting"][],
  zone: string,
  locale: Locale,
): string[] {
  const t = wordsFor(locale, "smallMeetings")
  const missingFrom = (some: typeof was, others: typeof was): string[] =>
    some
      .filter(({ id, isCancelled }) => !isCancelled && !others.some((other) => other.id === id && !other.isCancelled))
      .map(({ from }) => shortDay(fromMinutes(from), zone, locale))
  const added = missingFrom(is, was)
  const dropped = missingFrom(was, is)
  return [
    ...(added.length > 0 ? [t("review.addedDates", { days: listed(added, locale) })] : []),
    ...(dropped.length > 0 ? [t("review.droppedDates", { days: listed(dropped, locale) })] : []),
  ]
}

/** What saving the edit form would change, do and send, also once a checker has approved it. Saves nothing. Refusals: those of saving. */
export const reviewCorrection = (
  actor: UserActor,
  { reader, ...input }: z.output<typeof reviewCorrectionInput>,
  now: Date,
  locale: Locale,
): Promise<Outcome<CorrectionReview>> =>
  tryEdit(
    { actor, now },
    () => correctDates(actor, input, now),
    async (tx) => {
      const consequences = collectConsequences(tx)
      const keys = collectMessageKeys(tx)
      const known = await smallMeetingFor(actor, input.meetingId, tx)
      const sent = known && (await latestPublished(tx, known.event.id))
      const isOfSeries = input.scope !== undefined && input.scope !== "one"
      const datesBefore = known && isOfSeries ? await loadDates(tx, known.event.id) : []
      const eventIds = datesBefore.map(({ eventId }) => eventId)
      const readTasks = known && (await watchTasks(tx, actor, known.event, [known.event.id, ...eventIds], locale))
      return async () => {
        const small = await smallMeetingFor(actor, input.meetingId, tx)
        if (!small || !readTasks) throw new Error("A meeting that was just corrected is gone.")
        const { event, meeting, bodyId } = small
        const agreed = digestOf(consequences)
        const where = { eventId: event.id, status: "PROPOSED" as const }
        const waitsForRoom = (await roomObstacle(tx, meeting)) !== null
        const proposed = waitsForRoom ? null : await tx.planVersion.findFirst({ where, select: { id: true } })
        const checker = proposed && (await checkerFor(tx, bodyId, actor.id))
        if (proposed) await publish(tx, actor, event, proposed.id, now, null)
        const dates = isOfSeries ? await loadDates(tx, event.id) : []
        for (const id of isOfSeries ? dates.map(({ eventId }) => eventId) : [event.id])
          await settleEntries(tx, { ...event, id }, now)
        const changes = sent
          ? describeChanges(sent.snapshot, planFormat.freeze(await draftPlan(tx, event)), locale)
          : []
        return {
          changes: [...changes, ...describeDates(datesBefore, dates, event.zone, locale)],
          ...(await readTasks()),
          consequences: merged(consequences),
          agreed,
          messages: await previewMessages(tx, keys, reader, now),
          checkerName: checker && checker !== "missing" ? checker.name : "",
          waitsForRoom,
        }
      }
    },
  )
