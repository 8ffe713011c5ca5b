import { joinKept } from "@/lib/core/imports/rules/kept"
import { settleJoined } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { type FileNote, listing } from "@/lib/kernel/file-note"
import { groupedBy } from "@/lib/kernel/grouped"
import { ITEM_LIMITS } from "../../schema/inputs"
import { isAtWork, isStillOpen } from "../../schema/item"
import { isSamePerson } from "../doers"
import { type ItemUpdate, itemKey, type KnownItem, knownItemsOf, updateOf } from "./known"
import type { LedgerContext, LedgerValues } from "./list"
import { titleKey, titlesLeftOut, withoutHelpers } from "./other-rows"
import { type LedgerRow, type Row, readLedgerRow } from "./row"

type Account = { readonly id: string; readonly name: string; readonly personId: string | null }

export type LedgerSituation = Pick<LedgerContext, "today" | "units"> & {
  /** The importer supervises what names nobody who has an account. */
  readonly importer: Account
  readonly supervisors: readonly Account[]
  readonly people: readonly { readonly id: string; readonly name: string; readonly unit: string }[]
  readonly items: readonly KnownItem[]
}

const TEXTS = ["number", "ledgerNumber", "demand", "kind", "source", "asker", "owner", "progress"] as const

/** `keptSupervisor`: the name in the file, where it has no account. */
export type PlannedItem = LedgerRow & {
  readonly keptColumns: KeptColumns
  readonly texts: Readonly<Record<(typeof TEXTS)[number], string>>
  readonly supervisorId: string
  readonly keptSupervisor: string
  readonly ownerId: string | null
  readonly askerId: string | null
}
export type LedgerWrites = { readonly items: readonly PlannedItem[]; readonly updates: readonly ItemUpdate[] }

const textsOf = (values: LedgerValues): PlannedItem["texts"] =>
  Object.fromEntries(TEXTS.map((field) => [field, values[field] ?? ""])) as PlannedItem["texts"]

/** What the user should know of the new items as a whole, and of open items whose rows are left out. */
function notesOf(
  added: ReadonlyMap<Row, PlannedItem>,
  leftOut: ReadonlySet<string>,
  { today, units, items: known }: LedgerSituation,
): FileNote[] {
  const counted = (code: string, counts: (item: PlannedItem, row: Row) => boolean): FileNote[] => {
    const count = [...added].filter(([row, item]) => counts(item, row)).length
    return count > 0 ? [{ code, data: { count } }] : []
  }
  const distinct = (code: string, names: readonly string[]): FileNote[] =>
    listing(code, [...new Set(names)].filter(Boolean))
  const items = [...added.values()]
  return [
    ...distinct(
      "ledger_new_units",
      items.flatMap((item) => item.units.filter((name) => !units.known.has(name))),
    ),
    ...distinct(
      "ledger_no_account",
      items.map(({ keptSupervisor }) => keptSupervisor),
    ),
    ...distinct(
      "ledger_left_stay",
      known.filter(({ title, state }) => isStillOpen(state) && leftOut.has(titleKey(title))).map(({ title }) => title),
    ),
    ...counted("ledger_no_start", ({ lacksStart }) => lacksStart),
    ...counted("ledger_no_end", ({ doneOn }, { values }) => doneOn !== null && !values.doneOn && !values.endedOn),
    ...counted("ledger_overdue", ({ state, due }) => isAtWork(state) && due < today),
  ]
}

/** Settles each row of a ledger: a new item, news of a known one, or a row that repeats another. */
export function planLedger(
  rows: readonly Row[],
  situation: LedgerSituation,
): { writes: LedgerWrites; notes: FileNote[] } {
  const namesakes = groupedBy(situation.people, ({ name }) => nameKey(name))
  const accounts = groupedBy(situation.supervisors, ({ name }) => nameKey(name))
  const added = new Map<Row, PlannedItem>()

  function personOf(name: string, unit?: string): string | null {
    const found = (namesakes.get(nameKey(name)) ?? []).filter(
      (person) => unit === undefined || [unit, ""].includes(person.unit),
    )
    return found.length === 1 ? (found[0]?.id ?? null) : null
  }

  function add(row: Row, read: LedgerRow): undefined {
    const texts = textsOf(row.values)
    const { supervisor: named = "" } = row.values
    const [account, namesake] = accounts.get(nameKey(named)) ?? []
    const supervisor = account && !namesake ? account : situation.importer
    const ownerId = personOf(texts.owner, read.units[0])
    if (isSamePerson(supervisor, { personId: ownerId, name: texts.owner }) || supervisor.name === texts.owner)
      return row.note("owner", "ledger_supervisor_does", "error", { value: supervisor.name })
    const people = { supervisorId: supervisor.id, keptSupervisor: supervisor === account ? "" : named, ownerId }
    added.set(row, { ...read, ...people, texts, askerId: personOf(texts.asker), keptColumns: row.kept })
    return row.settle("create")
  }

  /** Rows that differ only in their helpers and in kept columns are one item, as merged cells are once they are filled. */
  const firsts = new Map<string, { row: Row; read: LedgerRow }>()
  for (const row of withoutHelpers(rows)) {
    const read = readLedgerRow(row, situation.today)
    if (!read) continue
    const { demand, progress, owner } = row.values
    for (const field of ["demand", "progress"] as const)
      if ((row.values[field]?.length ?? 0) > ITEM_LIMITS.text)
        row.note(field, "too_long", "error", { limit: ITEM_LIMITS.text })
    if (row.isStopped) continue
    const key = JSON.stringify([
      itemKey(read.title, read.units[0]),
      read.handedOn,
      read.due,
      read.state,
      demand,
      progress,
      owner,
    ])
    const first = firsts.get(key)
    if (!first) {
      firsts.set(key, { row, read })
      continue
    }
    first.read = { ...first.read, units: [...new Set([...first.read.units, ...read.units])] }
    first.row.kept = joinKept(first.row.kept, row.kept)
    settleJoined(row, first.row.number, "warning")
  }

  const known = knownItemsOf([...firsts.values()], situation.items)
  const updates = [...firsts.values()].flatMap((each) => {
    const item = known.get(each.row)
    if (each.row.isStopped) return []
    return (item ? updateOf(each, item) : add(each.row, each.read)) ?? []
  })
  return {
    writes: { items: [...added.values()], updates },
    notes: notesOf(added, new Set(titlesLeftOut(rows)), situation),
  }
}
