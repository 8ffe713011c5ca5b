/** The sentence in which the cursor stands. Just after a full stop, that is the sentence which has ended there. */
export function sentenceAround(text: string, cursor: number): { from: number; to: number } {
  const ends = [...text.matchAll(/(?:[。！？；]|[.!?](?= |$))[”’」』）]{0,3} ?/gu)].map(
    (match) => match.index + match[0].length,
  )
  const to = ends.find((end) => end >= cursor) ?? text.length
  return { from: ends.findLast((end) => end < to) ?? 0, to }
}
