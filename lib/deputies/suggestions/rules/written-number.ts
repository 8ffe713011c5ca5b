/** So many lines at the top of a document may hold its number. */
const HEAD_LINES = 12

const LABEL = /^(?:建议|议案)?(?:编 ?号|案 ?号)[:：]? ?/u
const AT_END = /[（(]?第 ?(\d{1,9}) ?号[）)]?$/u
const AT_START = /^[（(]?(?:建议|议案)?第 ?(\d{1,9}) ?号[）)]?(?:建议|议案)?[:： ]?(?=关于|$)/u
/** What may stand before a number on its line, so that 省政府令第21号 is none. */
const BEFORE_NUMBER = /^$|(?:建议|议案|会议)[:：]?$/u

/** 第021号 is 21. Any other number stays as it is written. */
export function plainNumber(written: string): string {
  const text = written.normalize("NFKC")
  const [, figure] = /^第? ?(\d{1,9}) ?号?$/.exec(text) ?? []
  return figure ? String(Number(figure)) : text
}

/** `written`: the words that say it. `lines`: the document without them. */
type Numbered = { readonly number: string; readonly written: readonly string[]; readonly lines: readonly string[] }

/** Takes the number of an item from the top of its document: behind a label, on a line of its own, or beside the title. */
export function takeNumber(lines: readonly string[]): Numbered {
  for (const [at, line] of lines.slice(0, HEAD_LINES).entries()) {
    const text = line.replace(/\s+/gu, " ").replace(/[０-９]/gu, (digit) => digit.normalize("NFKC"))
    if (LABEL.test(text)) {
      const own = text.replace(LABEL, "")
      const value = own || (lines[at + 1] ?? "")
      const end = at + (own ? 1 : 2)
      if (/^第? ?[A-Z\d-]{0,18}\d ?号?$/iu.test(value))
        return { number: plainNumber(value), written: lines.slice(at, end), lines: lines.toSpliced(at, end - at) }
    }
    const atStart = AT_START.exec(text)
    const [words, figure] = atStart ?? AT_END.exec(text) ?? []
    const rest = text.replace(words ?? "", "").trim()
    if (!words || !figure || /[。，；]/u.test(rest) || !(atStart || BEFORE_NUMBER.test(rest))) continue
    const isTitle = rest.includes("关于")
    return {
      number: plainNumber(figure),
      written: [isTitle ? words.trim() : line],
      lines: lines.toSpliced(at, 1, ...(isTitle ? [rest] : [])),
    }
  }
  return { number: "", written: [], lines }
}
