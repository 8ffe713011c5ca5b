import type { ManualPage } from "@/lib/kernel/manual"
import type { MarkdownBlock, TextRun } from "@/lib/kernel/markdown"
import type { AreasOff, OptionalArea } from "../schema/areas"

const PAGES_OF_AREA: Readonly<Record<OptionalArea, readonly ManualPage[]>> = {
  "follow-up": ["follow-up", "circular", "minutes"],
  duty: ["duty"],
  deputies: ["suggestions", "replies", "deputy-record"],
  logistics: ["lodging", "buses", "meals", "costs", "visits"],
  cars: ["cars", "car-register", "car-allowances"],
  veterans: ["veterans", "rounds"],
  year: ["year", "archive"],
  integration: ["webhooks", "tokens", "neighbours", "screens"],
}

function sentencesOf(runs: readonly TextRun[]): TextRun[][] {
  const pieces = runs.flatMap((run) => (run.href ? [run] : run.text.split(/(?<=。)/).map((text) => ({ text }))))
  const sentences: TextRun[][] = [[]]
  for (const piece of pieces) {
    sentences.at(-1)?.push(piece)
    if (piece.text.endsWith("。")) sentences.push([])
  }
  return sentences
}

/** A page of the manual without the sentences that link to a page of an area that is off. That area's own pages stay whole. */
export function withoutAreas(blocks: readonly MarkdownBlock[], off: AreasOff, page?: ManualPage): MarkdownBlock[] {
  const hidden = off.flatMap((area) => PAGES_OF_AREA[area])
  if (page && hidden.includes(page)) return [...blocks]
  const isHidden = ({ href }: TextRun): boolean => hidden.some((name) => href === `${name}.md`)
  const shown = (runs: readonly TextRun[]): TextRun[] =>
    sentencesOf(runs)
      .filter((sentence) => !sentence.some(isHidden))
      .flat()
  return blocks.map((block) => {
    if ("items" in block) return { ...block, items: block.items.map(shown).filter((runs) => runs.length > 0) }
    return "runs" in block ? { ...block, runs: shown(block.runs) } : block
  })
}
