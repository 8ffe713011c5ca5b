import { kindNamesWith } from "@/lib/core/meetings/queries/kind-names"
import { isMeetingKind, type KindNames, kindFromWords } from "@/lib/core/meetings/schema/kinds"
import { InputError } from "../input-error"

/**
 * The names of kinds in files: every language's, and what the office calls them, from `--kinds 大会=全体会议,联组会=代表团会议` (its own name first). Throws InputError for a
 * pair that names no kind.
 */
export function kindNamesOf(pairs: string | undefined): KindNames {
  const names: Record<string, string> = {}
  for (const pair of (pairs ?? "").split(/[,，、]/).filter((text) => text.trim() !== "")) {
    const [name = "", usual = ""] = pair.split(/[=＝]/)
    const kind = kindFromWords(usual)
    if (name.trim() === "" || !isMeetingKind(kind)) throw new InputError("option", { problem: `--kinds ${pair}` })
    names[kind] = name.trim()
  }
  const own = Object.entries(names).map(([kind, name]) => [name.toLowerCase(), kind])
  return { ...kindNamesWith({}), ...Object.fromEntries(own) }
}
