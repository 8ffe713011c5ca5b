import type { Told } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { mayEditArea, mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { openDraft } from "@/lib/core/events/store/draft"
import type { UserActor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { textIn } from "@/lib/kernel/worded"
import { inTransaction } from "@/lib/platform/db"
import { tellLines } from "@/lib/workflows/publishing/store/tell-lines"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { snapshotOf } from "@/lib/workflows/readiness/queries/snapshot"
import { rightFor } from "./policy"
import { readColumns } from "./queries"
import type { FillInput } from "./schema"

const say = wordsOf("coverage")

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
    const lines: Told[] = []
    for (const { column, filling } of steps) {
      const opened = await openDraft(tx, actor, eventId, rightFor(column.area))
      if (!opened.ok) return opened
      if (!filling || !column.fill) return refuse({ code: "coverage_changed" })
      const writing = { tx, actor, event: opened.value.event, now }
      const differences = column.area === "logistics" ? await watchArrangements(writing) : null
      const filled = await column.fill(writing, id, filling.key)
      if (!filled.ok) return filled
      const words = say((t, locale) =>
        t("told.line", { what: column.label(locale), words: textIn(filling.words, locale) }),
      )
      if (differences) lines.push(...(await differences()))
      else if (column.area !== "seats") lines.push({ id, about: column.key, words })
    }
    return accept({ toCall: await tellLines({ tx, actor, event: snapshot.event, now }, "coverage", lines) })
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
      const writing = { tx, actor, event: opened.value.event, now }
      const differences = column.area === "logistics" ? await watchArrangements(writing) : null
      const released = await column.release(writing, covered.leftBehind.ids)
      if (!released.ok) return released
      if (differences) await tellLines(writing, "coverage", await differences())
    }
    return accept(null)
  })
}
