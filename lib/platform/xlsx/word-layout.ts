import { chineseNumber } from "@/lib/kernel/chinese-number"
import { MAX_COLUMNS } from "./limits"
import { attribute, scanXml } from "./xml"

type Level = { start: number; format: string; text: string }
/** The levels of each automatic list, by the id that paragraphs name. */
type Numbering = ReadonlyMap<string, readonly Level[]>

/** Word has nine levels, and a pattern is a few signs. */
const LEVELS = 9
const LONGEST_PATTERN = 40
const TAGS = /<(\/?)w:(p|pPr|pPrChange|tc|trPr|gridBefore|numId|ilvl|t)(?=[\s/>])([^<>]*)>/g

function numberingOf(xml: string): Numbering {
  const abstract = new Map<string, Level[]>()
  const lists = new Map<string, readonly Level[]>()
  let levels: Level[] = []
  let level: Level = { start: 1, format: "", text: "" }
  let list = ""
  scanXml(xml, {
    open(name, attributes) {
      const value = attribute(attributes, "w:val") ?? ""
      if (name === "abstractNum") {
        levels = []
        abstract.set(attribute(attributes, "w:abstractNumId") ?? "", levels)
      } else if (name === "num") {
        levels = []
        list = attribute(attributes, "w:numId") ?? ""
      } else if (name === "abstractNumId") lists.set(list, abstract.get(value) ?? [])
      else if (name === "lvl") {
        level = { start: 1, format: "decimal", text: "" }
        levels[Math.min(Number(attribute(attributes, "w:ilvl")) || 0, LEVELS)] = level
      } else if (name === "start") level.start = Number(value) || 0
      else if (name === "numFmt") level.format = value
      else if (name === "lvlText") level.text = value.slice(0, LONGEST_PATTERN)
    },
    text() {},
    close() {},
  })
  return lists
}

function figureOf(count: number, format = ""): string {
  if (/^(?:chinese|japanese|taiwanese|ideographDigital)/.test(format)) return chineseNumber(count)
  if (format.startsWith("decimalEnclosedCircle") && count >= 1 && count <= 20)
    return String.fromCodePoint(0x245f + count)
  if (/Letter$/.test(format) && count >= 1 && count <= 26)
    return String.fromCharCode((format.startsWith("upper") ? 64 : 96) + count)
  return String(count)
}

/** Gives the number of each next paragraph of a list; "" for a bullet. */
function counter(numbering: Numbering): (list: string, depth: number) => string {
  const counts = new Map<string, number[]>()
  return (list, depth) => {
    const levels = numbering.get(list) ?? []
    const level = levels[depth]
    if (!level || level.format === "bullet" || level.format === "none") return ""
    const own = (counts.get(list) ?? []).slice(0, depth + 1)
    own[depth] = (own[depth] ?? level.start - 1) + 1
    counts.set(list, own)
    return level.text.replace(/%([1-9])/g, (_, place: string) => {
      const at = Number(place) - 1
      return figureOf(own[at] ?? levels[at]?.start ?? 1, levels[at]?.format)
    })
  }
}

const runOf = (text: string): string =>
  `<w:r><w:t xml:space="preserve">${text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</w:t></w:r>`

/**
 * The text of a Word document with what Word only draws written out: the empty cells before a row that begins further right, and automatic
 * numbers. A number alone in its cell loses its marks. With `inText`, numbers stand before their paragraphs too.
 */
export function withLayoutWritten(document: string, numbering: string, inText: boolean): string {
  const next = counter(numberingOf(numbering))
  const insertions: { at: number; xml: string }[] = []
  const paragraphs: { list: string; depth: number; at: number; hasText: boolean }[] = []
  let cells = 0
  let skipped = 0
  let isFormer = false
  for (const { 0: tag, 1: closing, 2: name, 3: attributes = "", index } of document.matchAll(TAGS)) {
    const paragraph = paragraphs.at(-1)
    const value = attribute(attributes, "w:val") ?? ""
    const isWhole = attributes.endsWith("/")
    const end = index + tag.length
    if (name === "pPrChange") isFormer = !closing && !isWhole
    else if (isFormer) continue
    else if (name === "tc") cells += closing ? -1 : isWhole ? 0 : 1
    else if (name === "gridBefore") skipped = Math.min(Number(value) || 0, MAX_COLUMNS)
    else if (name === "trPr" && closing && skipped > 0) {
      insertions.push({ at: end, xml: `<w:tc><w:tcPr><w:gridSpan w:val="${skipped}"/></w:tcPr><w:p/></w:tc>` })
      skipped = 0
    } else if (name === "p" && !closing && !isWhole) paragraphs.push({ list: "", depth: 0, at: end, hasText: false })
    else if (!paragraph) continue
    else if (name === "numId") paragraph.list = value
    else if (name === "ilvl") paragraph.depth = Math.min(Number(value) || 0, LEVELS)
    else if (name === "pPr" && closing) paragraph.at = end
    else if (name === "t" && !closing && !isWhole) paragraph.hasText ||= !/^\s*</.test(document.slice(end, end + 20))
    else if (name === "p" && closing) {
      paragraphs.pop()
      const number = next(paragraph.list, paragraph.depth)
      const isAlone = cells > 0 && !paragraph.hasText
      const text = isAlone
        ? number.replace(/^[(（]|[.．、)）\s]{1,4}$/gu, "")
        : inText && paragraph.hasText
          ? number
          : ""
      if (text !== "") insertions.push({ at: paragraph.at, xml: runOf(text) })
    }
  }
  insertions.sort((a, b) => a.at - b.at)
  const pieces = insertions.map(({ at, xml }, place) => document.slice(insertions[place - 1]?.at ?? 0, at) + xml)
  return pieces.join("") + document.slice(insertions.at(-1)?.at ?? 0)
}
