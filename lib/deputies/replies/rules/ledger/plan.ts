import { createHash } from "node:crypto"
import { folded } from "@/lib/core/names/rules/folded"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { ITEM_LIMITS, type ItemKind } from "@/lib/deputies/suggestions/schema/item"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated } from "@/lib/kernel/listed"
import { type CellProblem, type FieldChange, hasErrors, type PreviewRow } from "@/lib/kernel/sheets/import"
import type { Handling } from "../../schema/handling"
import { REPLY_LIMITS } from "../../schema/kinds"
import { isReplying } from "../state"
import { cellText, numberKey } from "./cells"
import type { LedgerItem } from "./read"
import type { LedgerPart } from "./row"

/** An item that the office has already. */
type KnownItem = { id: string; year: number; kind: string; number: string; title: string; isFromLedger: boolean }

export type LedgerSituation = {
  readonly today: string
  /** The office's name of a unit, by each folded name or short name. */
  readonly units: ReadonlyMap<string, string>
  /** The one person who is meant by a written name; null for a name that several bear. */
  readonly people: ReadonlyMap<string, string | null>
  readonly known: readonly KnownItem[]
  readonly handlings: readonly Handling[]
}

/** A new item. Its units have the office's names. */
export type NewItem = Pick<LedgerItem, "number" | "title" | "subject" | "parts" | "assisting"> & {
  readonly year: number
  readonly kind: ItemKind
  readonly signers: readonly { personId: string | null; name: string }[]
}

/** A unit that the office does not know. `key` is that of the choice which names a known one for it. */
export type UnknownUnit = { readonly key: string; readonly name: string }

export type LedgerPlan = {
  rows: PreviewRow[]
  creates: NewItem[]
  /** Replies and ratings that known items lack. */
  additions: { assignmentId: string; part: LedgerPart }[]
  unknownUnits: UnknownUnit[]
  digest: string
}

const unitChoice = (name: string): string => `unit:${fingerprint(folded(name))}`

/** 王伟等12人 and 王伟代表 are 王伟. */
export const signerName = (written: string): string =>
  written.replace(/(?:代表)?(?:等(?:\d{1,3}[人名位]?)?(?:代表)?)?$/u, "") || written

const MOTION_MARK = /^(?:议案|motion)/iu

/** What finds an item among the office's: 议案第1号 is the motion 1. */
const itemKey = (year: number, kind: string, number: string): string =>
  [year, kind, numberKey(number.replace(MOTION_MARK, ""))].join()

const kindOf = ({ number, title }: LedgerItem): ItemKind =>
  /议案$/u.test(title) || MOTION_MARK.test(number) ? "motion" : "suggestion"

const error = (field: string, code: string, data?: CellProblem["data"]): CellProblem => ({
  field,
  code,
  severity: "error",
  data,
})

/** What keeps an item out of the office's records, although a ledger may hold it. */
function faultsOf({ number, title, subject, parts, assisting, signers }: LedgerItem, today: string): CellProblem[] {
  const units = [...parts.map(({ unit }) => unit), ...assisting]
  const tooLong = (field: string, texts: readonly string[], limit: number): CellProblem | false =>
    texts.some((text) => text.length > limit) && error(field, "too_long", { limit })
  const ahead = (field: "handedOn" | "answeredOn"): CellProblem | false =>
    parts.some((part) => (part[field] ?? "") > today) && error(field, "handling_ledger_day_ahead")
  return [
    title === "" && error("title", "title_missing"),
    parts.some(({ unit, handedOn }) => handedOn !== null && unit === "") && error("units", "handling_ledger_no_unit"),
    tooLong("number", [number], 40),
    tooLong("title", [title], ITEM_LIMITS.title),
    tooLong("subject", [subject], 20),
    tooLong("units", units, REPLY_LIMITS.line),
    tooLong("firstSigner", signers, REPLY_LIMITS.line),
    units.length > ITEM_LIMITS.units && error("units", "handling_ledger_many", { most: ITEM_LIMITS.units }),
    signers.length > ITEM_LIMITS.signers && error("coSigners", "handling_ledger_many", { most: ITEM_LIMITS.signers }),
    ahead("handedOn"),
    ahead("answeredOn"),
  ].filter((fault) => fault !== false)
}

/** What a ledger adds to a known item. It never replaces anything: a difference is only said. */
function compared(parts: readonly LedgerPart[], handlings: readonly Handling[]) {
  const found = { additions: [] as LedgerPlan["additions"][number][], changes: [] as FieldChange[], differs: false }
  for (const part of parts.filter(({ handedOn }) => handedOn !== null)) {
    const handling = handlings
      .filter(isReplying)
      .find(({ unitName, handedAs }) => [unitName, handedAs].includes(part.unit))
    const [reply, second] = handling?.replies ?? []
    if (
      !handling ||
      handling.handedOn !== part.handedOn ||
      (reply && part.answeredOn && reply.answeredOn !== part.answeredOn)
    ) {
      found.differs = true
      continue
    }
    if (part.answeredOn === null || second) continue
    if (!reply) found.changes.push({ field: "answeredOn", from: "", to: part.answeredOn })
    const isRatingNew = part.rating !== null && !reply?.result
    if (isRatingNew) found.changes.push({ field: "rating", from: "", to: part.rating ?? "" })
    else if (part.rating !== null && part.rating !== reply?.result) found.differs = true
    if (!reply || isRatingNew) found.additions.push({ assignmentId: handling.id, part })
  }
  return found
}

/** The item with the office's names for its units, each once. */
function withOfficeNames(item: LedgerItem, nameOf: (written: string) => string): LedgerItem {
  const named = item.parts.map((part) => ({ ...part, unit: part.unit && nameOf(part.unit) }))
  const parts = named.filter(({ unit }, at) => named.findIndex((other) => other.unit === unit) === at)
  const assisting = [...new Set(item.assisting.map(nameOf))].filter((unit) => parts.every((part) => part.unit !== unit))
  return { ...item, parts, assisting }
}

/** What importing a ledger would do. `choices` name a known unit for one that the ledger writes in another way. */
export function planLedger(
  items: readonly LedgerItem[],
  choices: Readonly<Record<string, string>>,
  { today, units, people, known, handlings }: LedgerSituation,
): LedgerPlan {
  const plan: Omit<LedgerPlan, "digest" | "unknownUnits"> = { rows: [], creates: [], additions: [] }
  const unknown = new Map<string, string>()
  const knownByNumber = groupedBy(known, ({ year, kind, number }) => itemKey(year, kind, number))
  const byItem = groupedBy(handlings, ({ item }) => item.id)
  const taken = new Set<string>()
  let year = Number(
    (items.flatMap(({ parts }) => parts).find(({ handedOn }) => handedOn)?.handedOn ?? today).slice(0, 4),
  )
  for (const written of items) {
    const isRead = !hasErrors(written.problems)
    const problems: CellProblem[] = [...written.problems, ...(isRead ? faultsOf(written, today) : [])]
    const item = withOfficeNames(written, (name) => {
      const own = units.get(folded(name))
      if (own !== undefined) return own
      const key = unitChoice(name)
      if (!unknown.has(key)) unknown.set(key, name)
      const chosen = units.get(folded(choices[key] ?? ""))
      if (chosen === undefined)
        problems.push({ field: "units", code: "handling_ledger_unit_new", severity: "warning", data: { name } })
      return chosen ?? unknown.get(key) ?? name
    })
    const { sheet, row, number, title, subject, parts, assisting } = item
    // An item that is not handed over yet belongs to the year of the one above it.
    year = Number(parts.find(({ handedOn }) => handedOn)?.handedOn?.slice(0, 4) ?? year)
    const kind = kindOf(item)
    const key = itemKey(year, kind, number)
    const sameNumber = knownByNumber.get(key) ?? []
    // A motion that was turned into a suggestion keeps its title.
    const suggestions = knownByNumber.get(itemKey(year, "suggestion", number)) ?? []
    const same = [...sameNumber, ...suggestions].find((other) => folded(other.title) === folded(title))
    if (!same && !hasErrors(problems) && (taken.has(key) || sameNumber.some(({ isFromLedger }) => isFromLedger)))
      problems.push(error("number", "handling_ledger_number_taken", { value: number, year: String(year) }))
    const cells = Object.fromEntries(
      Object.entries(item.cells)
        .map(([field, cell]) => [field, cellText(cell)])
        .filter(([, text]) => text !== ""),
    )
    const readAs = {
      units: enumerated(parts.map(({ unit }) => unit)),
      handedOn: parts[0]?.handedOn ?? "",
      answeredOn: enumerated([...new Set(parts.map(({ answeredOn }) => answeredOn).filter((day) => day !== null))]),
    }
    const differing = Object.entries(readAs).filter(([field, text]) => text !== "" && text !== cells[field])
    const shown = { sheet, row, cells, problems, readAs: Object.fromEntries(differing), changes: [] }
    if (hasErrors(problems)) plan.rows.push({ ...shown, status: "error" })
    else if (same) {
      const { additions, changes, differs } = compared(parts, byItem.get(same.id) ?? [])
      if (differs) problems.push({ field: null, code: "handling_ledger_differs", severity: "warning" })
      plan.additions.push(...additions)
      plan.rows.push({ ...shown, changes, status: additions.length > 0 ? "update" : "unchanged" })
    } else {
      const names = [...new Set(item.signers.map(signerName))]
      const signers = names.map((name) => ({ personId: people.get(name) ?? null, name: splitAnnotation(name).name }))
      const unmatched = signers.filter(({ personId }) => personId === null).map(({ name }) => name)
      if (unmatched.length > 0)
        problems.push({
          field: "firstSigner",
          code: "handling_ledger_signer_unknown",
          severity: "note",
          data: { names: { list: unmatched } },
        })
      taken.add(key)
      plan.creates.push({ year, kind, number, title, subject, parts, assisting, signers })
      plan.rows.push({ ...shown, status: "create" })
    }
  }
  const digest = createHash("sha256")
    .update(JSON.stringify([plan.creates, plan.additions]))
    .digest("hex")
  return { ...plan, digest, unknownUnits: [...unknown].map(([key, name]) => ({ key, name })) }
}
