import { mayEditArea, mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { openDraft } from "@/lib/core/events/store/draft"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { textIn } from "@/lib/kernel/worded"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { rightFor } from "./policy"
import { readColumns } from "./queries"
import type { FillInput } from "./schema"

/** The columns as they are at this moment, if the actor may fill any. They are read before the transaction, which reads its own again. */
async function columnsToChange(actor: UserActor, eventId: string, now: Date) {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  const snapshot = await snapshotOf(access.event)
  const all = await readColumns(access.event, snapshot, null, { now, locale: officeLocale() })
  const columns = all.filter(
    ({ column }) => column.fill && mayEditArea(actor, access.membership, rightFor(column.area)),
  )
  return columns.length > 0 && mayReadFindings(actor) ? accept({ columns, snapshot }) : refuse({ code: "not_allowed" })
}

/**
 * Fills one person's holes in the chosen ways, all or none, and tells the person in one message. A seat is told with the next
 * version instead. Refusals: no_such_event, not_allowed, no_such_person, coverage_changed, and those of the columns.
 */
export async function fillHoles(
  actor: UserActor,
  { eventId, id, chosen }: FillInput,
  now: Date,
): Promise<Outcome<{ toCall: string[] }>> {
  const found = await columnsToChange(actor, eventId, now)
  if (!found.ok) return found
  const { columns, snapshot } = found.value
  if (!snapshot.participants.some((person) => person.id === id)) return refuse({ code: "no_such_person" })
  const steps = await Promise.all(
    columns.flatMap(({ column, covered }) => {
      const key = chosen.find((choice) => choice.column === column.key)?.key
      if (key === undefined || covered.coverOf(id) !== "hole") return []
      return Promise.resolve(covered.fillings?.(id)).then((all) => ({
        column,
        filling: all?.find((offer) => offer.key === key),
      }))
    }),
  )
  if (steps.length < chosen.length) return refuse({ code: "coverage_changed" })
  return inTransaction(async (tx) => {
    const lines: ((locale: Locale) => string)[] = []
    for (const { column, filling } of steps) {
      const opened = await openDraft(tx, actor, eventId, rightFor(column.area))
      if (!opened.ok) return opened
      if (!filling || !column.fill) return refuse({ code: "coverage_changed" })
      const filled = await column.fill({ tx, actor, event: opened.value.event, now }, id, filling.key)
      if (!filled.ok) return filled
      if (column.area !== "seats")
        lines.push((locale) =>
          wordsFor(locale, "coverage")("told.line", {
            what: column.label(locale),
            words: textIn(filling.words, locale),
          }),
        )
    }
    // Nobody hears of a bed before the event has been announced.
    if (lines.length === 0 || snapshot.notices.firstSentAt === null) return accept({ toCall: [] })
    const words = (locale: Locale) => ({
      title: wordsFor(locale, "coverage")("told.title"),
      body: "",
      lines: lines.map((line) => line(locale)),
      about: steps.filter(({ column }) => column.area !== "seats").map(({ column }) => column.about),
    })
    const { toCall } = await tellPeople(tx, snapshot.event, { key: `coverage:${newId()}`, to: [id], words }, now)
    return accept({ toCall })
  })
}

/** Releases what absent people hold, in every column that the actor may change. Refusals: no_such_event, not_allowed, and the columns'. */
export async function releaseLeftBehind(
  actor: UserActor,
  { eventId }: { eventId: string },
  now: Date,
): Promise<Outcome<null>> {
  const found = await columnsToChange(actor, eventId, now)
  if (!found.ok) return found
  return inTransaction(async (tx) => {
    for (const { column, covered } of found.value.columns) {
      if (!column.release || !covered.leftBehind?.ids.length) continue
      const opened = await openDraft(tx, actor, eventId, rightFor(column.area))
      if (!opened.ok) return opened
      const released = await column.release({ tx, actor, event: opened.value.event, now }, covered.leftBehind.ids)
      if (!released.ok) return released
    }
    return accept(null)
  })
}
