import { pinyinFull } from "@/lib/core/names/rules/search-key"

/** A login name for somebody: the pinyin of their name, with a number when that is taken. 王伟 is wangwei, and the next wangwei2. */
export function proposedLoginName(name: string, taken: ReadonlySet<string>): string {
  const letters = (pinyinFull(name)[0] ?? "").replace(/[^a-z0-9]/g, "").slice(0, 36)
  const stem = letters.length > 1 ? letters : "user"
  let proposed = stem
  for (let number = 2; taken.has(proposed); number++) proposed = `${stem}${number}`
  return proposed
}
