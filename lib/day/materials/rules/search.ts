export type Passage = Readonly<Record<"before" | "found" | "after", string>> & { readonly page: number }

/** Characters shown on either side of what was found. */
const AROUND = 20

/** A PDF breaks lines anywhere, and may hold radicals in the place of characters. Punctuation keeps its width. */
const runningText = (text: string): string =>
  text
    .replace(/[\u2e80-\u2fdf\uf900-\ufb06０-９Ａ-Ｚａ-ｚ]/g, (character) => character.normalize("NFKC"))
    .replace(/\s+/g, " ")
    .trim()

/** The first place on each page where the words stand, whatever the spaces, line breaks and capitals. */
export function passagesWith(texts: readonly string[], query: string): Passage[] {
  const characters = [...runningText(query).replaceAll(" ", "")]
  if (characters.length === 0) return []
  const pattern = new RegExp(characters.map((sign) => sign.replace(/[\\^$.*+?()[\]{}|]/, "\\$&")).join(" ?"), "i")
  return texts.map(runningText).flatMap((text, at) => {
    const match = pattern.exec(text)
    if (!match) return []
    const end = match.index + match[0].length
    const before = text.slice(Math.max(0, match.index - AROUND), match.index)
    return [{ page: at + 1, before, found: match[0], after: text.slice(end, end + AROUND) }]
  })
}
