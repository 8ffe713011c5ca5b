import { titleWords } from "@/lib/kernel/official/title"
import { ems } from "@/lib/session/documents/rules/fit"

/** What is not broken: a word in an alphabet or a figure, or one character, each with the signs that must not begin or end a line. */
const UNBROKEN =
  /[（(“《]?(?:[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Devanagari}\p{sc=Thai}\p{sc=Hangul}\p{M}\d:.'’]+|.\p{M}*)[，。、；：）”》！？·,;)–-]* */gu

/** A word of up to so many characters stays whole. A longer one would leave too much of a line empty. */
const SHORT_WORD = 7

/** The pieces between which a line may end. */
function piecesOf(paragraph: string, width: number): string[] {
  const insideWord = titleWords(paragraph).flatMap((word) =>
    Array.from({ length: word.length }, (_, at) => at > 0 && word.length <= SHORT_WORD),
  )
  const words: string[][] = []
  for (const { 0: piece, index } of paragraph.matchAll(UNBROKEN))
    if (insideWord[index]) words.at(-1)?.push(piece)
    else words.push([piece])
  const fits = (text: string): boolean => ems(text.trimEnd()) <= width
  return words.flatMap((word) =>
    fits(word.join("")) ? word.join("") : word.flatMap((piece) => (fits(piece) ? piece : piece.split(/(?!\p{M})/u))),
  )
}

/** A text in lines of at most `width` ems. A word that is wider than that is cut. */
export function wrapped(text: string, width: number): string[] {
  if (!text.includes("\n") && ems(text) <= width) return [text]
  return text.split("\n").flatMap((paragraph) => {
    const lines: string[] = []
    let line = ""
    for (const piece of piecesOf(paragraph, width)) {
      if (line !== "" && ems(line + piece.trimEnd()) > width) {
        lines.push(line.trimEnd())
        line = ""
      }
      line += piece
    }
    return [...lines, line.trimEnd()]
  })
}
