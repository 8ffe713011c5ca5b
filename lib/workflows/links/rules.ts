import { createHmac } from "node:crypto"
import { type CheckedHolder, FREE_TRIES, type ReplyFact } from "./schema"

const FIRST_PAUSE_MINUTES = 15
const LONGEST_PAUSE_MINUTES = 24 * 60

/** How long no answer is looked at after so many wrong ones, which are FREE_TRIES at least. */
export const pauseMinutes = (failures: number): number =>
  Math.min(FIRST_PAUSE_MINUTES * 2 ** (failures - FREE_TRIES), LONGEST_PAUSE_MINUTES)

const signed = (key: Buffer, ...parts: readonly (string | number)[]): Buffer =>
  createHmac("sha256", key).update(parts.join("\n")).digest()

/** The four digits that the office tells a holder whose number is no secret, or who has none. */
export const officeCode = ({ id, generation }: CheckedHolder, key: Buffer): string =>
  String(signed(key, "code", id, generation).readUInt32BE() % 10_000).padStart(4, "0")

/** The cookie by which a phone is known. A phone has one for each holder, which ends with their links and with their number. */
export const phoneCookie = ({ id, generation, phone }: CheckedHolder, key: Buffer) => ({
  name: `huiwu-phone-${signed(key, "name", id).toString("hex").slice(0, 10)}`,
  value: signed(key, "phone", id, generation, phone).toString("base64url"),
})

/** `fact`: whichever of the two there is. */
export type ReplyChange = { readonly fact: ReplyFact; readonly before?: ReplyFact; readonly after?: ReplyFact }

export function findReplyChanges(before: readonly ReplyFact[], after: readonly ReplyFact[]): ReplyChange[] {
  const byKey = (facts: readonly ReplyFact[]) => new Map(facts.map((fact) => [fact.key, fact]))
  const was = byKey(before)
  const is = byKey(after)
  return [...byKey([...before, ...after])]
    .map(([key, fact]) => ({ fact, before: was.get(key), after: is.get(key) }))
    .filter(({ before, after }) => before?.state !== after?.state || before?.text !== after?.text)
}

/** A first yes, with its choices, takes nothing from its owner. */
export const isWorthReporting = (changes: readonly ReplyChange[]): boolean =>
  changes.some(({ before, after }) => before !== undefined || after?.state === "LEAVE" || after?.state === "SUBSTITUTE")
