import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { Ask, Judged } from "@/lib/core/imports/rules/judge"
import type { Preview } from "@/lib/core/imports/schema/preview"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import type { PersonRow } from "../rules/import/columns"
import { type EventWrites, planEventPeople } from "../rules/import/event-plan"
import { eventReader } from "../rules/import/event-reader"
import { askWithdrawn } from "../rules/import/withdrawn"
import { findUnremovable } from "./hanging"
import { groupsOf } from "./participants"
import { loadUnitNames } from "./placeholders"
import { situationOf } from "./situation"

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

/** Compares a file with the event as stored in `tx`. Callers check permissions. Refuses as `planImport`. */
export async function plannedImport(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  input: ImportInput,
): Promise<Outcome<Planned<EventWrites>>> {
  const groups = await groupsOf(event.id, tx)
  const { list, context, readEntries } = eventReader(assemblyOf(event), groups)
  async function judge(rows: readonly PersonRow[], ask: Ask, gone: readonly PersonRow[]): Promise<Judged<EventWrites>> {
    const entries = readEntries(rows, await loadUnitNames(tx, actor))
    const situation = await situationOf(
      tx,
      actor,
      event,
      entries.map(({ values }) => values),
    )
    const judged = planEventPeople(entries, { ...situation, groups, words: list.words, joinsDoubles: true }, gone)
    const ids = judged.withdrawn.map(({ id }) => id)
    const { removed, notes } = askWithdrawn(judged.withdrawn, await findUnremovable(tx, event.id, ids), ask)
    return {
      writes: { ...judged.writes, removed },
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
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewImport for the way to the browser. */
export const encodedPreview = async (...input: Parameters<typeof previewImport>) =>
  encodeOutcome(await previewImport(...input))
