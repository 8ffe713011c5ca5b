import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { noteStored } from "@/lib/core/imports/rules/stored"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change } from "@/lib/core/imports/schema/preview"
import { folded } from "@/lib/core/names/rules/folded"
import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated } from "@/lib/kernel/listed"
import { isSame } from "@/lib/kernel/same"
import { type Item, isAtWork, isStillOpen, NO_DEADLINE } from "../../schema/item"
import { kindNamed, type LedgerRow, type Row } from "./row"

/**
 * `isFiled`: all its steps came from files, so the office still keeps it there. `reports`: the texts of its steps, in order.
 * `opening`: the text of the first, which names a supervisor who has no account.
 */
export type KnownItem = Item & {
  readonly isFiled: boolean
  readonly reports: readonly string[]
  readonly opening: string
}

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

/** A row may be an open item that no row has matched, with another unit, a reworded title or a corrected day of the hand-over. */
function askAboutAlike(rows: readonly Read[], items: readonly KnownItem[], found: Map<Row, KnownItem>): void {
  const byTitle = groupedBy(items, ({ title }) => itemKey(title, ""))
  const byWork = groupedBy(items, ({ unit, due }) => `${unit} ${due}`)
  const taken = new Set<KnownItem>()
  for (const { row, read } of rows) {
    const item = [
      ...(byTitle.get(itemKey(read.title, "")) ?? []).filter(({ unit }) => unit !== read.units[0]),
      ...(byWork.get(`${read.units[0]} ${read.due}`) ?? [])
        .slice(0, 50)
        .filter(({ title, handedOn }) =>
          title === read.title ? (row.values.handedOn ?? handedOn) !== handedOn : isReworded(title, read.title),
        ),
    ].find((other) => !taken.has(other))
    if (!item) continue
    taken.add(item)
    const field = item.unit !== read.units[0] ? "unit" : item.title === read.title ? "handedOn" : "title"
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

const stays = (row: Row, field: keyof Row["values"], stored: string | null | undefined): void =>
  noteStored(row, field, "ledger_stays", stored === NO_DEADLINE ? "standing" : stored)

/** Names the texts and people that differ, and stay. */
function compareDetails({ row, read }: Read, item: KnownItem): void {
  const { number, kind, source, supervisor } = row.values
  const isOwnNumber = number?.match(/\d+/g)?.map(Number).join() === [item.year, item.number].join()
  if (number && !isOwnNumber && number !== item.ledgerNumber)
    stays(row, "number", item.ledgerNumber || `督〔${item.year}〕${item.number}号`)
  const texts = { ledgerNumber: item.ledgerNumber, source: item.sourceText, asker: item.asker, owner: item.owner }
  for (const field of ["ledgerNumber", "source", "asker", "owner"] as const)
    if (folded(row.values[field] ?? texts[field]) !== folded(texts[field])) stays(row, field, texts[field])
  // An unknown kind is stored as the source, or else among the kept columns.
  const sourceKind = kindNamed(kind)
  const ownWords = sourceKind ? "otherSource" : item.sourceText
  if (kind && (sourceKind ? sourceKind !== item.sourceKind : !source && kind !== item.sourceText))
    stays(row, "kind", item.sourceKind === "other" ? ownWords : item.sourceKind)
  const isNamed = (name: string): boolean => item.opening.split(/[:：]/u).some((part) => folded(part) === folded(name))
  if (supervisor && folded(supervisor) !== folded(item.supervisor) && !isNamed(supervisor))
    stays(row, "supervisor", item.supervisor)
  const helpers = item.helpers.map(({ name }) => name)
  const named = read.units.slice(1)
  if (named.length > 0 && !isSame([...named].sort(), [...helpers].sort())) stays(row, "helpers", enumerated(helpers))
}

/** Names the days that differ, and stay. `ends`: the item's after the import. */
function compareDays({ row, read }: Read, item: KnownItem, ends: Pick<Item, "doneOn" | "endedOn">): void {
  const { values } = row
  if (values.due && read.due !== item.due) stays(row, "due", item.due)
  if ((values.firstDue ?? values.due?.first) && read.firstDue !== item.firstDue) stays(row, "firstDue", item.firstDue)
  const stored = { ...ends, handedOn: item.handedOn }
  for (const field of ["handedOn", "doneOn", "endedOn"] as const)
    if ((values[field] ?? stored[field]) !== stored[field]) stays(row, field, stored[field])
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
  const isReported = hasNews && report !== "" && isAtWork(item.state)
  if (isReported) changes.push({ label: { word: "followUp.fields.progress" }, from: "", to: report })
  const newDemand = item.isFiled ? demand : item.demand
  if (newDemand !== item.demand)
    changes.push({ label: { word: "followUp.fields.demand" }, from: item.demand, to: demand })
  if (newDemand !== demand) stays(row, "demand", item.demand)
  const isOtherState =
    state !== read.state && (row.values.state !== undefined || !isAtWork(state) || !isAtWork(read.state))
  if (isOtherState) stays(row, "state", state)
  if (report !== "" && !isReported && (!isOtherState || row.values.state))
    stays(
      row,
      "progress",
      item.reports.findLast((text) => text !== "" && text !== item.opening),
    )
  compareDetails(each, item)
  const ends = state === item.state ? item : read
  compareDays(each, item, { doneOn: item.doneOn ?? ends.doneOn, endedOn: ends.endedOn })
  row.settle(changes.length > 0 ? "update" : "unchanged", changes)
  const news = hasNews ? { state, progress: report, doneOn: read.doneOn, endedOn: read.endedOn } : null
  return changes.length > 0 ? { id: item.id, demand: newDemand, keptColumns: kept.kept, news } : null
}
