import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { updateKept } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change } from "@/lib/core/imports/schema/preview"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Item, isAtWork, isStillOpen } from "../../schema/item"
import type { LedgerRow, Row } from "./row"

/** `isFiled`: all its steps came from files, so the office still keeps it there. `reports`: the texts of its steps. */
export type KnownItem = Item & { readonly isFiled: boolean; readonly reports: readonly string[] }

/** What a newer file changes of an item. `news`: the state, report and days to add to its history. */
export type ItemUpdate = {
  readonly id: string
  readonly demand: string
  readonly keptColumns: KeptColumns
  readonly news: (Pick<LedgerRow, "state" | "doneOn" | "endedOn"> & { readonly progress: string }) | null
}

type Read = { readonly row: Row; readonly read: LedgerRow }

export const itemKey = (title: string, unit: string | undefined): string => `${title.replace(/\s/g, "")} ${unit}`

/** The item of each row, by title and unit. Among several, one with the same demand and deadline comes first. */
export function knownItemsOf(rows: readonly Read[], items: readonly KnownItem[]): Map<Row, KnownItem> {
  const byKey = groupedBy(items, ({ title, unit }) => itemKey(title, unit))
  const found = new Map<Row, KnownItem>()
  const taken = new Set<KnownItem>()
  const isExact = ({ row, read }: Read, item: KnownItem): boolean =>
    item.due === read.due && item.demand === (row.values.demand ?? "")
  // The same task in the next year's ledger is another item.
  const isLikely = ({ row, read }: Read, item: KnownItem): boolean =>
    row.values.handedOn !== undefined ||
    item.due.slice(0, 4) === read.due.slice(0, 4) ||
    item.firstDue === read.firstDue
  for (const matches of [isExact, isLikely])
    for (const each of rows) {
      const { row, read } = each
      const same = found.has(row) ? [] : (byKey.get(itemKey(read.title, read.units[0])) ?? [])
      const item = same.find(
        (other) =>
          !taken.has(other) && (row.values.handedOn ?? other.handedOn) === other.handedOn && matches(each, other),
      )
      if (item) found.set(row, item)
      if (item) taken.add(item)
    }
  askAboutAlike(
    rows.filter(({ row }) => !found.has(row)),
    items.filter((item) => !taken.has(item) && isStillOpen(item.state)),
    found,
  )
  return found
}

const pairsOf = (title: string): Set<string> => new Set([...title].slice(1).map((sign, at) => title.charAt(at) + sign))

/** Whether two titles share most of their pairs of characters. */
function isReworded(first: string, other: string): boolean {
  const pairs = pairsOf(first)
  const shared = [...pairsOf(other)].filter((pair) => pairs.has(pair)).length
  return shared * 2 >= 0.7 * (first.length + other.length - 2)
}

/** A row may be an open item that no row has matched, with another unit or a reworded title. */
function askAboutAlike(rows: readonly Read[], items: readonly KnownItem[], found: Map<Row, KnownItem>): void {
  const byTitle = groupedBy(items, ({ title }) => itemKey(title, ""))
  const byWork = groupedBy(items, ({ unit, due }) => `${unit} ${due}`)
  const taken = new Set<KnownItem>()
  for (const { row, read } of rows) {
    const item = [
      ...(byTitle.get(itemKey(read.title, "")) ?? []).filter(({ unit }) => unit !== read.units[0]),
      ...(byWork.get(`${read.units[0]} ${read.due}`) ?? [])
        .slice(0, 50)
        .filter(({ title }) => title !== read.title && isReworded(title, read.title)),
    ].find((other) => !taken.has(other))
    if (!item) continue
    taken.add(item)
    const field = item.unit === read.units[0] ? "title" : "unit"
    const doubt = {
      key: `alike:${field}`,
      code: `item_${field}`,
      options: plainOptions("sameRecord", "otherRecord"),
      lasting: [],
    }
    const answer = row.ask(field, doubt, read.title)
    row.note(field, "ledger_alike", answer === "otherRecord" ? "note" : "warning", {
      title: item.title,
      unit: item.unit,
      same: String(answer === "sameRecord"),
    })
    if (answer === "sameRecord") found.set(row, item)
  }
}

const stateWord = (state: string): { word: string } => ({ word: `followUp.states.${state}` })

/** What differs and stays, because only a step on the item's page changes it. */
function noteDifferences({ row, read }: Read, item: KnownItem): void {
  const helpers = item.helpers.map(({ name }) => name)
  if (read.due !== item.due) row.note("due", "ledger_stays", "warning")
  if ((row.values.owner ?? item.owner) !== item.owner) row.note("owner", "ledger_stays", "warning")
  if (read.units.slice(1).some((name) => !helpers.includes(name))) row.note("helpers", "ledger_stays", "warning")
}

/** Settles the row of a known item. Its history goes on from the file only while nobody has entered a step here. */
export function updateOf(each: Read, item: KnownItem): ItemUpdate | null {
  const { row, read } = each
  const { demand = item.demand, progress = "" } = row.values
  const kept = updateKept(item.keptColumns, row.kept)
  const changes: Change[] = [...kept.changes]
  const report = item.reports.includes(progress) ? "" : progress
  const isFurther = isAtWork(item.state) ? !isAtWork(read.state) : item.state === "done" && read.state === "closed"
  const mayGoOn = item.isFiled && isStillOpen(item.state) && (read.doneOn ?? item.handedOn) >= item.handedOn
  const hasNews = mayGoOn && (isFurther || (report !== "" && isAtWork(item.state)))
  const state = hasNews && isFurther ? read.state : item.state
  if (state !== item.state)
    changes.push({ label: { word: "followUp.fields.state" }, from: stateWord(item.state), to: stateWord(state) })
  if (hasNews && report !== "") changes.push({ label: { word: "followUp.fields.progress" }, from: "", to: report })
  const newDemand = item.isFiled ? demand : item.demand
  if (newDemand !== item.demand)
    changes.push({ label: { word: "followUp.fields.demand" }, from: item.demand, to: demand })
  if (newDemand !== demand) row.note("demand", "ledger_stays", "warning")
  if (isAtWork(state) ? !isAtWork(read.state) : state !== read.state) row.note("state", "ledger_stays", "warning")
  else if (!hasNews && report !== "") row.note("progress", "ledger_stays", "warning")
  noteDifferences(each, item)
  row.settle(changes.length > 0 ? "update" : "unchanged", changes)
  const news = hasNews ? { state, progress: report, doneOn: read.doneOn, endedOn: read.endedOn } : null
  return changes.length > 0 ? { id: item.id, demand: newDemand, keptColumns: kept.kept, news } : null
}
