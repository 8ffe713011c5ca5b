import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { LetterPaper } from "../schema/paper"

/**
 * The number of a paper that is signed on `day`: the one it has in that series and year, or the next, or `serial`. Refuses
 * letter_number_used. A refusal of the caller's transaction gives the number back.
 */
export async function takeNumber(
  tx: Tx,
  paper: { readonly series: string; readonly number: string },
  serial: number | undefined,
  day: string,
): Promise<Outcome<string>> {
  const series = `${paper.series}〔${day.slice(0, 4)}〕`
  if (paper.number.startsWith(series) && !serial) return accept(paper.number)
  const [row] = await tx.$queryRaw<{ last: number }[]>`
    INSERT INTO "LetterSeries" AS old VALUES (${series}, ${serial ?? 1}) ON CONFLICT (name) DO UPDATE SET last = greatest(old.last + 1, excluded.last) RETURNING last`
  if (serial && row?.last !== serial) return refuse({ code: "letter_number_used", next: row?.last })
  return accept(`${series}${row?.last}号`)
}

/** Refuses letter_unprintable with the characters of the text that no font has. */
export function checkPrintable(paper: LetterPaper): Outcome<null> {
  const coverage = printFontCoverage()
  const names = [...new Set(JSON.stringify({ ...paper, tables: [] }))].filter(
    (sign) => !coverage.has(sign.codePointAt(0) ?? 0),
  )
  return names.length > 0 ? refuse({ code: "letter_unprintable", names }) : accept(null)
}
