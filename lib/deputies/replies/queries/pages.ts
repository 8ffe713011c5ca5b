import { officeDay } from "@/lib/core/directory/queries/today"
import { pageOf } from "@/lib/core/directory/rules/paging"
import type { Paged } from "@/lib/core/directory/schema/inputs"
import { idsKeeping } from "@/lib/core/imports/queries/kept"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { folded } from "@/lib/core/names/rules/folded"
import { searchableUnits } from "@/lib/core/people/queries/unit-names"
import { atDesk, suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import type { SuggestionSettings } from "@/lib/deputies/suggestions/schema/settings"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { isOverdue, isReplying, owesReply, stateOf, waitingRequest } from "../rules/state"
import type { Handling } from "../schema/handling"
import { HANDLING_VIEWS, type HandlingView, type HandlingViewName } from "../schema/inputs"
import { handlingsOfYear, handlingsWhere } from "./handlings"

/** What every page of the handling needs. */
export type HandlingContext = { readonly today: string; readonly classes: SuggestionSettings["classes"] }

export const contextOf = async (now: Date): Promise<HandlingContext> => ({
  today: await officeDay(now),
  classes: (await suggestionSettingsOf()).classes,
})

/** `years`: those with items or carried promises, the latest first. `handlings`: as `handlingsOfYear`. */
export type HandlingYear = HandlingContext & { year: number; years: number[]; handlings: Handling[] }

/** A year at the desk: the one asked for, or else the latest that has items. Null for those who do not work there. */
export async function yearAtDesk(actor: Actor, asked: number | undefined, now: Date): Promise<HandlingYear | null> {
  if (!(await atDesk(actor))) return null
  const context = await contextOf(now)
  const intakes = await db().suggestionIntake.findMany({
    where: { items: { some: { assignments: { some: {} } } } },
    select: { year: true },
  })
  const carried = await db().replyPromise.groupBy({ by: ["carriedTo"] })
  const thisYear = Number(context.today.slice(0, 4))
  const withItems = intakes.map(({ year }) => year)
  const year = asked ?? (withItems.length > 0 ? Math.max(...withItems) : thisYear)
  const years = [...new Set([year, thisYear, ...withItems, ...carried.map(({ carriedTo }) => carriedTo ?? year)])]
  return { ...context, year, years: years.sort((a, b) => b - a), handlings: await handlingsOfYear(db(), year) }
}

const IN_VIEW: Readonly<Record<HandlingViewName, (handling: Handling, today: string) => boolean>> = {
  all: ({ item }) => !item.isWithdrawn,
  requests: (handling) => waitingRequest(handling) !== undefined,
  open: owesReply,
  overdue: isOverdue,
  again: (handling) => stateOf(handling) === "again",
  toRate: (handling) => stateOf(handling) === "toRate",
  key: (handling) => handling.item.key !== null && isReplying(handling),
}

/** Of these parts, the ones whose reply is accepted, and whose follow-up item waits for this supervisor to close it. */
export async function closableBy(tx: Tx, actor: Actor, handlings: readonly Handling[]): Promise<string[]> {
  if (actor.kind !== "user") return []
  const accepted = handlings.filter((handling) => ["promised", "done", "opined"].includes(stateOf(handling)))
  const ids = accepted.flatMap(({ followUpId, replies }) => [
    followUpId,
    ...replies.map(({ promise }) => (promise?.reports.at(-1)?.result ? promise.followUpId : null)),
  ])
  const where = { id: { in: ids.filter((id) => id !== null) }, state: "done", supervisorId: actor.id }
  return (await tx.followUpItem.findMany({ where, select: { id: true } })).map(({ id }) => id)
}

export type HandlingList = Omit<HandlingYear, "handlings"> &
  Paged<Handling> & { counts: { view: HandlingViewName; count: number }[]; closable: number }

/** One page of a year's ledger. Null for those who do not work at the desk. */
export async function handlingList(actor: Actor, input: HandlingView, now: Date): Promise<HandlingList | null> {
  const found = await yearAtDesk(actor, input.year, now)
  if (!found) return null
  const { handlings, ...context } = found
  const wanted = folded(input.q)
  const ofYear = handlings.filter(({ item }) => item.year === context.year)
  const keeping = new Set(wanted === "" ? [] : await idsKeeping(db(), "Suggestion", input.q))
  const matching = ofYear.filter(
    ({ item, unitName }) =>
      keeping.has(item.id) ||
      [item.number, item.title, item.subject, unitName, ...item.signers.map(({ name }) => name)].some((text) =>
        folded(text).includes(wanted),
      ),
  )
  const inView = (view: HandlingViewName): Handling[] => matching.filter((row) => IN_VIEW[view](row, context.today))
  const rows = inView(input.view)
  const { skip, take, ...paging } = pageOf(rows.length, input.page)
  return {
    ...context,
    ...paging,
    rows: rows.slice(skip, skip + take),
    counts: HANDLING_VIEWS.map((view) => ({ view, count: inView(view).length })),
    closable: (await closableBy(db(), actor, ofYear)).length,
  }
}

/** All parts of one item, also those that have ended. None for those who do not work at the desk. */
export const handlingsOfItem = async (actor: Actor, suggestionId: string): Promise<Handling[]> =>
  (await atDesk(actor)) ? handlingsWhere(db(), { suggestionId }) : []

/** The names of the units that the office knows. */
export async function unitNames(tx: Tx = db()): Promise<string[]> {
  const entered = await tx.unit.findMany({ select: { name: true } })
  const ofPeople = await tx.person.groupBy({ by: ["unit"], where: { unit: { not: "" } } })
  return [...new Set([...entered.map(({ name }) => name), ...ofPeople.map(({ unit }) => unit)])].sort()
}

export type HandlingPage = HandlingContext & { handling: Handling; others: Handling[]; units: Candidate[] }

/** One unit's part at the desk, with the item's other parts. Null when there is none, or the actor does not work there. */
export async function handlingPage(actor: Actor, id: string, now: Date): Promise<HandlingPage | null> {
  if (!(await atDesk(actor))) return null
  const parts = await handlingsWhere(db(), { suggestion: { assignments: { some: { id } } } })
  const handling = parts.find((part) => part.id === id)
  if (!handling) return null
  const units = waitingRequest(handling)?.kind === "giveBack" ? await searchableUnits(await unitNames()) : []
  return { ...(await contextOf(now)), handling, others: parts.filter((part) => part !== handling), units }
}
