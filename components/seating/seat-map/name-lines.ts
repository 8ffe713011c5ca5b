/** The length in Chinese characters. Latin letters and digits count half. */
export function visualLength(text: string): number {
  let length = 0
  for (const character of text) length += (character.codePointAt(0) ?? 0) > 0x2e7f ? 1 : 0.55
  return length
}

/** As many characters as fit on a seat in one line. */
const LINE = 3

/**
 * A name on a seat: one line, or two of about the same length when it is longer than a seat is wide. Names with a dot,
 * a space or an addition in brackets break there. Joined, the lines are the name again.
 */
export function nameLines(name: string): readonly string[] {
  if (visualLength(name) <= LINE) return [name]
  const characters = [...name]
  const middle = characters.length / 2
  const breaks = characters.flatMap((character, index) =>
    character === "·" || character === " " ? [index + 1] : character === "（" || character === "(" ? [index] : [],
  )
  const inside = breaks.filter((at) => at > 0 && at < characters.length)
  const at = inside.reduce<number | null>(
    (best, next) => (best === null || Math.abs(next - middle) < Math.abs(best - middle) ? next : best),
    null,
  )
  const cut = at ?? Math.ceil(middle)
  return [characters.slice(0, cut).join(""), characters.slice(cut).join("")]
}
