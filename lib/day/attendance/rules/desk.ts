import { keyMatcher } from "@/lib/core/names/rules/search"
import type { DeskLine } from "../schema/desk"
import { codeDigest } from "./codes"

/** Whether a reply, or the reason why somebody is not expected, leaves them without a place at the event. */
export const staysAway = (state: string | null): state is "DECLINED" | "REPLACED" | "WAITING" =>
  state === "DECLINED" || state === "REPLACED" || state === "WAITING"

export const isAwaited = ({ cameAt, unexpected }: DeskLine): boolean => cameAt === "" && !unexpected

/** The lines that match a name, an organisation or a scanned code. */
export function findAtDesk(lines: readonly DeskLine[], typed: string): readonly DeskLine[] {
  const query = typed.normalize("NFKC").trim()
  if (query === "") return lines
  const isNamed = keyMatcher(query)
  const digest = codeDigest(query)
  const lower = query.toLowerCase()
  return lines.filter(
    ({ searchKey, unit, codes }) => codes.includes(digest) || isNamed(searchKey) || unit.toLowerCase().includes(lower),
  )
}
