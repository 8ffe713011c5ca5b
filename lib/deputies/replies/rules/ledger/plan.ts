import type { Judged } from "@/lib/core/imports/rules/judge"
import { updateKept } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { folded } from "@/lib/core/names/rules/folded"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import type { OwnDays } from "@/lib/core/office/schema"
import type { DayPeriod } from "@/lib/core/office/schema/period"
import { ITEM_LIMITS, type ItemKind } from "@/lib/deputies/suggestions/schema/item"
import type { FileNote } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Handling } from "../../schema/handling"
import { REPLY_LIMITS } from "../../schema/kinds"
import { numberKey, worstOf } from "./cells"
import type { LedgerUnits } from "./kinds"
import { type Addition, compareHandling, compareItem, type KnownItem } from "./known"
import type { LedgerRow } from "./list"
import { isWhole, type LedgerItem, type LedgerPart } from "./read"

export type LedgerSituation = {
  readonly today: string
  readonly units: LedgerUnits
  /** The office's periods, which count where a ledger gives no deadline. */
  readonly periods: Readonly<Record<"reply" | "hardReply" | "secondReply", DayPeriod>>
  readonly ownDays: OwnDays
  /** The one person who is meant by a written name; null for a name that several bear. */
  readonly people: ReadonlyMap<string, string | null>
  readonly known: readonly KnownItem[]
  readonly handlings: readonly Handling[]
}

export type NewItem = Pick<LedgerItem, "number" | "title" | "parts" | "assisting"> & {
  readonly year: number
  readonly kind: ItemKind
  readonly subject: string
  readonly grounds: string
  readonly signers: readonly { personId: string | null; name: string }[]
  readonly keptColumns: KeptColumns
}

export type LedgerWrites = {
  readonly creates: NewItem[]
  readonly additions: Addition[]
  readonly kept: { id: string; keptColumns: KeptColumns }[]
  /** How the ledger writes units of the directory, by the user's answers. */
  readonly otherNames: { name: string; otherName: string }[]
}

/** 王伟等12人 and 王伟代表 are 王伟. */
const signerName = (written: string): string =>
  written.replace(/(?:代表)?(?:等(?:\d{1,3}[人名位]?)?(?:代表)?)?$/u, "") || written

/** The first signer first. */
export const signersIn = ({ values: { firstSigner = [], coSigners = [] } }: LedgerRow): string[] => [
  ...new Set([...firstSigner, ...coSigners].map(signerName)),
]

const MOTION_MARK = /^(?:议案|motion)/iu

/** What finds an item among the office's: 议案第1号 is the motion 1. */
const itemKey = (year: number, kind: string, number: string): string =>
  [year, kind, numberKey(number.replace(MOTION_MARK, ""))].join()

const kindOf = ({ number, title }: LedgerItem): ItemKind =>
  /议案$/u.test(title) || MOTION_MARK.test(number) ? "motion" : "suggestion"

/** A blank unit may have been merged with the one above. It is asked about before the rows are joined. */
export function needUnits(rows: readonly LedgerRow[]): void {
  for (const row of rows) if (row.values.handedOn && row.values.number) row.need("units")
}

/** Notes what keeps an item out of the office's records, although a ledger may hold it. */
function noteFaults({ row, title, parts, assisting }: LedgerItem, today: string): void {
  const signers = signersIn(row)
  if (title === "") row.note("title", "cell_needed", "error")
  if (parts.length === 0 || parts.some(({ unit, handedOn }) => handedOn !== null && unit === ""))
    row.note("units", "handling_ledger_no_unit", "error")
  if (signers.some((name) => name.length > REPLY_LIMITS.line))
    row.note("firstSigner", "too_long", "error", { limit: REPLY_LIMITS.line })
  if (parts.length + assisting.length > ITEM_LIMITS.units)
    row.note("units", "handling_ledger_many", "error", { most: ITEM_LIMITS.units })
  if (signers.length > ITEM_LIMITS.signers)
    row.note("coSigners", "handling_ledger_many", "error", { most: ITEM_LIMITS.signers })
  for (const field of ["handedOn", "answeredOn"] as const)
    if (parts.some((part) => (part[field] ?? "") > today)) row.note(field, "handling_ledger_day_ahead", "error")
}

export const isRatedBadly = ({ answeredOn, attitude, rating }: LedgerPart): boolean =>
  answeredOn !== null && worstOf(attitude, rating) === "dissatisfied"

/** What follows from 不满意 in the parts that are written. A ledger gives no day of a rating, so the period runs from the reply. */
function notesOfRejected(
  items: readonly Pick<LedgerItem, "number" | "parts">[],
  { today, periods, ownDays }: LedgerSituation,
): FileNote[] {
  const rejected = items.flatMap(({ number, parts }) => {
    const [first] = parts
      .filter(isRatedBadly)
      .flatMap(({ answeredOn }) => answeredOn ?? [])
      .sort()
    return first ? { number, due: countPeriod(first, periods.secondReply, ownDays).due } : []
  })
  const dues = { list: rejected.map(({ number, due }) => `${number} (${due})`) }
  const overdue = rejected.filter(({ due }) => due < today).length
  const data = { count: rejected.length, dues, overdue, ...periods.secondReply }
  return rejected.length > 0 ? [{ code: "handling_ledger_again", data }] : []
}

/** What the user should know of the new items as a whole. */
function notesOf(
  items: readonly LedgerItem[],
  creates: readonly NewItem[],
  { units, periods }: Pick<LedgerSituation, "units" | "periods">,
): FileNote[] {
  const handed = creates.filter(({ parts }) => parts.some(({ handedOn }) => handedOn))
  const named = handed.flatMap(({ parts, assisting }) => [...parts.map(({ unit }) => unit), ...assisting])
  const unknown = [...new Set(named)].filter((name) => name !== "" && !units.known.has(name))
  const owing = handed.filter(({ parts }) => parts.some((part) => !part.answeredOn || isRatedBadly(part)))
  const unanswered = handed.filter(({ parts }) => parts.some(({ answeredOn }) => !answeredOn))
  const assisted = unanswered.filter(({ assisting }) => assisting.length > 0).length
  const notes: (FileNote | false)[] = [
    unknown.length > 0 && {
      code: "handling_ledger_units_new",
      data: { count: unknown.length, names: { list: unknown.slice(0, 20) } },
    },
    items.some(({ row }) => !row.hasColumn("answeredOn")) && { code: "handling_ledger_no_replies" },
    ...[false, true].map((isHard) => {
      const count = handed.filter(({ parts }) => parts.some(({ due, hard }) => due === null && hard === isHard)).length
      return (
        count > 0 && { code: "handling_ledger_no_due", data: { count, ...periods[isHard ? "hardReply" : "reply"] } }
      )
    }),
    owing.length > 0 && { code: "handling_ledger_owing", data: { count: owing.length } },
    assisted > 0 && { code: "handling_ledger_assisting", data: { count: assisted } },
  ]
  return notes.filter((note) => note !== false)
}

/** Settles the first row of each item of a ledger: a new item, or news of a known one. */
export function planLedger(items: readonly LedgerItem[], situation: LedgerSituation): Judged<LedgerWrites> {
  const { today, units, people, known, handlings, ownDays } = situation
  const added: Pick<LedgerItem, "number" | "parts">[] = []
  const writes: LedgerWrites = { creates: [], additions: [], kept: [], otherNames: units.otherNames() }
  const knownByNumber = groupedBy(known, ({ year, kind, number }) => itemKey(year, kind, number))
  const byItem = groupedBy(handlings, ({ item }) => item.id)
  const taken = new Set<string>()
  let year = Number(
    (items.flatMap(({ parts }) => parts).find(({ handedOn }) => handedOn)?.handedOn ?? today).slice(0, 4),
  )
  for (const item of items) {
    const { row, number, title, parts } = item
    const assisting = [...new Set(item.assisting)].filter((unit) => parts.every((part) => part.unit !== unit))
    noteFaults({ ...item, assisting }, today)
    // An item that is not handed over yet belongs to the year of the one above it.
    year = Number(parts.find(({ handedOn }) => handedOn)?.handedOn?.slice(0, 4) ?? year)
    const kind = kindOf(item)
    const key = itemKey(year, kind, number)
    const sameNumber = knownByNumber.get(key) ?? []
    // A motion that was turned into a suggestion keeps its title.
    const suggestions = knownByNumber.get(itemKey(year, "suggestion", number)) ?? []
    const same = [...sameNumber, ...suggestions].find((other) => folded(other.title) === folded(title))
    if (!same && !row.isStopped && (taken.has(key) || sameNumber.some(({ isFromLedger }) => isFromLedger)))
      row.note("number", "handling_ledger_number_taken", "error", { value: number, year: String(year) })
    if (!isWhole(item)) continue
    const signers = signersIn(row).map((name) => ({
      personId: people.get(name) ?? null,
      name: splitAnnotation(name).name,
    }))
    if (same) {
      compareItem(row, signers, same)
      const { additions, changes } = compareHandling({ ...item, assisting }, byItem.get(same.id) ?? [], ownDays)
      const { kept: keptColumns, changes: further } = updateKept(same.keptColumns, row.kept)
      added.push({ number, parts: additions.map(({ part }) => part) })
      writes.additions.push(...additions)
      if (further.length > 0) writes.kept.push({ id: same.id, keptColumns })
      row.settle(changes.length + further.length > 0 ? "update" : "unchanged", [...changes, ...further])
      continue
    }
    const unmatched = signers.filter(({ personId }) => personId === null).map(({ name }) => name)
    if (unmatched.length > 0)
      row.note("firstSigner", "handling_ledger_signer_unknown", "note", { names: { list: unmatched } })
    const { subject = "", grounds = "" } = row.values
    taken.add(key)
    writes.creates.push({
      year,
      kind,
      number,
      title,
      subject,
      grounds,
      parts,
      assisting,
      signers,
      keptColumns: row.kept,
    })
    row.settle("create")
  }
  const rejected = notesOfRejected([...writes.creates, ...added], situation)
  return { writes, notes: [...notesOf(items, writes.creates, situation), ...rejected] }
}
