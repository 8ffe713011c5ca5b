import { keyMatcher } from "@/lib/core/names/rules/search"
import type { DeskLine } from "../schema/desk"
import { codeDigest } from "./codes"

/** The lines that match a name, an organisation or a scanned code. */
export function findAtDesk(lines: readonly DeskLine[], typed: string): readonly DeskLine[] {
  const query = typed.normalize("NFKC").trim()
  if (query === "") return lines
  const [isNamed, digest, lower] = [keyMatcher(query), codeDigest(query), query.toLowerCase()]
  return lines.filter(
    ({ searchKey, unit, codes }) => codes.includes(digest) || isNamed(searchKey) || unit.toLowerCase().includes(lower),
  )
}
