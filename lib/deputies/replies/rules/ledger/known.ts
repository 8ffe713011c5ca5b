import { noteStored } from "@/lib/core/imports/rules/stored"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change } from "@/lib/core/imports/schema/preview"
import { folded } from "@/lib/core/names/rules/folded"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import type { OwnDays } from "@/lib/core/office/schema"
import { enumerated } from "@/lib/kernel/listed"
import type { HandledItem, Handling } from "../../schema/handling"
import { isHard, isReplying, ratingIn } from "../state"
import { worstOf } from "./cells"
import type { LedgerRow } from "./list"
import type { LedgerItem, LedgerPart } from "./read"

type Signers = HandledItem["signers"]

/** An item that the office has already. */
export type KnownItem = Record<"id" | "kind" | "number" | "title" | "subject" | "grounds", string> & {
  year: number
  isFromLedger: boolean
  signers: Signers
  keptColumns: KeptColumns
}

/** A reply or a rating that a known item lacks. */
export type Addition = { assignmentId: string; part: LedgerPart }

/** The last day that a ledger itself gives to a unit. */
export const dueIn = ({ due, handedOn }: LedgerPart, ownDays: OwnDays): string | undefined =>
  typeof due === "string" ? due : due && handedOn ? countPeriod(handedOn, due, ownDays).due : undefined

const stays = (row: LedgerRow, field: keyof LedgerRow["values"], stored: string | null | undefined): void =>
  noteStored(row, field, "handling_ledger_differs", stored)

const isAmong = (signers: Signers, { personId, name }: Signers[number]): boolean =>
  signers.some((other) => (personId !== null && personId === other.personId) || nameKey(name) === nameKey(other.name))

/** Names the texts and signers that differ. `signers`: those of the row, the first signer first. */
export function compareItem(row: LedgerRow, signers: Signers, known: KnownItem): void {
  for (const field of ["subject", "grounds"] as const)
    if (folded(row.values[field] ?? known[field]) !== folded(known[field])) stays(row, field, known[field])
  const { firstSigner = [], coSigners = [] } = row.values
  const first = firstSigner.length > 0 ? signers[0] : undefined
  const others = known.signers.slice(1)
  const namesOf = (some: Signers): string => enumerated(some.map(({ name }) => name))
  if (first && !isAmong(known.signers.slice(0, 1), first)) stays(row, "firstSigner", known.signers[0]?.name)
  const hasNew = signers.some((signer) => signer !== first && !isAmong(known.signers, signer))
  if (coSigners.length === 0 && hasNew) stays(row, "firstSigner", namesOf(known.signers))
  if (coSigners.length > 0 && (hasNew || others.some((signer) => !isAmong(signers, signer))))
    stays(row, "coSigners", namesOf(others))
}

const isUnit = ({ unitName, handedAs }: Handling, name: string): boolean => [unitName, handedAs].includes(name)

function compareUnits(row: LedgerRow, field: "units" | "assisting", names: string[], stored: Handling[]): void {
  const isSame =
    names.every((name) => stored.some((handling) => isUnit(handling, name))) &&
    stored.every((handling) => names.some((name) => isUnit(handling, name)))
  if (names.length > 0 && !isSame) stays(row, field, enumerated(stored.map(({ unitName }) => unitName)))
}

/** What a row adds to a unit's part. Whatever else differs is named. After 不满意, a ledger may tell of either reply. */
function comparePart(row: LedgerRow, part: LedgerPart, handling: Handling, ownDays: OwnDays): Change[] {
  const { hard = isHard(handling), attitude, rating, answeredOn } = row.values
  const { replies } = handling
  const [reply, second] = replies
  const last = replies.at(-1)
  const firstDue = reply?.dueOn ?? handling.dueOn
  if (handling.handedOn !== part.handedOn) stays(row, "handedOn", handling.handedOn)
  if (![undefined, firstDue, handling.dueOn].includes(dueIn(part, ownDays))) stays(row, "dueOn", firstDue)
  if (hard !== isHard(handling)) stays(row, "hard", hard ? "no" : "yes")

  const mayAdd =
    isUnit(handling, part.unit) &&
    handling.handedOn === part.handedOn &&
    part.answeredOn !== null &&
    (reply?.answeredOn ?? part.answeredOn) === part.answeredOn &&
    !second
  const changes: Change[] = []
  const add = (field: string, to: Change["to"]): number =>
    changes.push({ label: { word: `replies.fields.${field}` }, from: "", to })
  if (mayAdd && !reply && part.answeredOn) {
    add("answeredOn", { day: part.answeredOn })
    if (part.replyClass) add("replyClass", part.replyClass)
  } else {
    if (answeredOn && (reply?.answeredOn ?? null) !== part.answeredOn) stays(row, "answeredOn", reply?.answeredOn)
    if (part.replyClass && !replies.some(({ replyClass }) => replyClass === part.replyClass))
      stays(row, "replyClass", last?.replyClass)
  }
  const worst = worstOf(part.attitude, part.rating)
  if (mayAdd && worst && !reply?.result) add("rating", { word: `replies.ratings.${worst}` })
  else {
    if (attitude && !replies.some((each) => each.attitude === attitude)) stays(row, "attitude", last?.attitude)
    // A single column of ratings may hold the worse of attitude and result, as our own export does.
    if (rating && !replies.some((each) => each.result === rating || (!attitude && ratingIn(each) === rating)))
      stays(row, "rating", last?.result)
  }
  return changes
}

/** What a ledger adds to the handling of a known item. It replaces nothing: each difference is named on its cell. */
export function compareHandling(
  { row, further, parts, assisting }: LedgerItem,
  handlings: readonly Handling[],
  ownDays: OwnDays,
): { additions: Addition[]; changes: Change[] } {
  const found = { additions: [] as Addition[], changes: [] as Change[] }
  const replying = handlings.filter(isReplying)
  if (replying.length === 0) {
    if (parts.some(({ handedOn }) => handedOn)) stays(row, "handedOn", null)
    return found
  }
  const helping = handlings.filter(({ part, endedOn }) => part === "assisting" && endedOn === "")
  compareUnits(row, "units", parts.map(({ unit }) => unit).filter(Boolean), replying)
  compareUnits(row, "assisting", assisting, helping)
  for (const part of parts) {
    const own = [row, ...further].find(({ values }) => values.units?.some(({ name }) => name === part.unit)) ?? row
    const handling = replying.find((each) => isUnit(each, part.unit)) ?? (replying[1] ? undefined : replying[0])
    // A catalogue says nothing of the hand-over.
    if (!handling || (part.handedOn === null && own.values.handedOn === undefined)) continue
    const changes = comparePart(own, part, handling, ownDays)
    if (changes.length > 0) found.additions.push({ assignmentId: handling.id, part })
    found.changes.push(...changes)
  }
  return found
}
