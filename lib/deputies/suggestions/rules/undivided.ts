/** How a proposal begins. 因此 and the like also go on with the problem, and 希望小学 is a school. */
const OPENS_PLAN =
  /^(?:[（(]?[一二三四五\d][、.．）)]\s*)?(?:为此|鉴于?此|特此?提出|(?:因此|据此|对此|所以|综上|鉴于)[^。]{0,12}(?:建议|提出|恳请)|(?:我们?|本人|现|故|特此?)?(?:建议(?![人书的])|恳请|提出(?:如下|以下))|希望(?:[省市县区]|政府|有关|相关|上级))/u

/** Splits a text without headings at the first paragraph, or else sentence, that begins a proposal. Null when none does after its start. */
export function splitUndivided(text: string): { grounds: string; plan: string } | null {
  if (OPENS_PLAN.test(text)) return null
  const startsAfter = (ends: RegExp): number[] => [...text.matchAll(ends)].map((end) => end.index + end[0].length)
  const at = [...startsAfter(/\n/gu), ...startsAfter(/[。！？][”’]?\s*/gu)].find((start) =>
    OPENS_PLAN.test(text.slice(start)),
  )
  return at === undefined ? null : { grounds: text.slice(0, at).trim(), plan: text.slice(at) }
}
