import { z } from "zod"
import type { Told } from "@/lib/core/contracts/change"
import { type HeardRow, type HeardValue, REMARK_PART } from "@/lib/core/notices/schema/heard"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Worded } from "@/lib/kernel/worded"
import type { NewsWords } from "../schema/news"

const storedRemark = z.object({ words: z.record(z.string(), z.string()), ends: z.boolean().optional() })

/** What is stored for one person's lines from a change. `newKey` names a remark that is about nothing in particular. */
export function heardOfLines(lines: readonly Told[], newKey: () => string): HeardValue[] {
  const values = lines.map(({ part, heard = null, about: key = newKey(), words, ends }) =>
    part ? { part, key, value: heard } : { part: REMARK_PART, key, value: { words, ends } },
  )
  return values.filter(
    ({ part, key }, at) => part !== REMARK_PART || values.findLastIndex((other) => other.key === key) === at,
  )
}

/** The latest remark about each thing. One that was taken back before anybody could hear it is left out, with what takes it back. */
export function standingRemarks(rows: readonly HeardRow[]): { key: string; words: Worded }[] {
  return [...groupedBy(rows, ({ key }) => key)].flatMap(([key, own]) => {
    const stack: { words: Worded; canVanish: boolean }[] = []
    for (const { value, copiedFor } of own) {
      const { words, ends } = storedRemark.parse(value)
      if (ends && stack.at(-1)?.canVanish) stack.pop()
      else stack.push({ words, canVanish: !ends && copiedFor.length === 0 })
    }
    return stack.slice(-1).map(({ words }) => ({ key, words }))
  })
}

/** Somebody's news as one message. */
export function messageOf({ title, opening, lines }: NewsWords): ToldWords {
  const details = opening?.details() ?? { lines: [], short: { kind: "change" as const } }
  return {
    ...details,
    title,
    body: opening?.body ?? "",
    wanted: opening?.wanted,
    lines: [...details.lines, ...lines.map(({ text }) => text)],
  }
}
