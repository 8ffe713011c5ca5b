import { ems } from "@/lib/session/documents/rules/fit"

/** What is not broken: a Latin word or a figure, or one character, each with the signs that must not begin or end a line. */
const UNBROKEN = /[（(“《]?(?:[\p{Script=Latin}\p{Script=Arabic}\d:.'’]+|.\p{M}*)[，。、；：）”》！？·,;)–-]* */gu

/** A text in lines of at most `width` ems. A word that is wider than that is cut. */
export function wrapped(text: string, width: number): string[] {
  if (!text.includes("\n") && ems(text) <= width) return [text]
  return text.split("\n").flatMap((paragraph) => {
    const pieces = (paragraph.match(UNBROKEN) ?? []).flatMap((piece) =>
      ems(piece.trimEnd()) > width ? [...piece] : piece,
    )
    const lines: string[] = []
    let line = ""
    for (const piece of pieces) {
      if (line !== "" && ems(line + piece.trimEnd()) > width) {
        lines.push(line.trimEnd())
        line = ""
      }
      line += piece
    }
    return [...lines, line.trimEnd()]
  })
}
