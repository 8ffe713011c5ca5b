import { NUMBERING } from "@/lib/core/people/rules/import/words"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Doubt, Invitation, Mention, Span } from "../../schema/paste"
import type { Lookup } from "./lookup"
import { textAt } from "./marks"
import { type At, NO_ASK, Paragraph, type Run } from "./paragraph"
import { isTitle, readHolders, readPersonPhrase } from "./person-phrase"
import { type PhraseDetails, readDetails, readException } from "./phrase-details"
import { LONGEST_PHRASE, type Phrase, splitPhrases } from "./phrases"
import { type CalledUnits, endsAsAsk, isOwnAsk, readUnitPhrase } from "./unit-phrase"

/** `spans`: by line. `callsUnits`: the text is a paragraph that lists units or calls a group, and no list with one entry in each line. */
export type Attendees = { readonly mentions: Mention[]; readonly spans: Span[][]; readonly callsUnits: boolean }

const LABEL =
  /^\s*(?:(出席|参会|参加|与会|列席)(?:会议)?的?(?:人员|范围|对象|单位|领导|人)?(?:[及和]范围)?|(attendees|participants|observers|invited))\s*(?:[:：]|$)/iu

/** Places that one text can call for, and requirements for one list of units. Words beyond these stay unused. */
const MOST_MENTIONS = 2000
const MOST_ASKS = 10

type Counted = Mention & { readonly count?: number }

function mentionsOfRun({ units, asks }: Run, trustsNew: boolean): Counted[] {
  return units.flatMap(({ each, isSure, isNew, isObserver, line, range }) =>
    each.flatMap(([first, ...others]) =>
      (asks.length > 0 ? asks : [NO_ASK]).map(({ text, count, isDoubtful }): Counted => {
        const reading = (unit: string): Invitation => ({ unit, askedFor: text, isObserver, person: null })
        const doubt: Doubt | null = !isSure ? "unit" : isNew && !trustsNew ? "newUnit" : isDoubtful ? "count" : null
        return { line, range, readings: [reading(first), ...others.map(reading)], doubt, count: count ?? 1 }
      }),
    ),
  )
}

function withoutExcepted(units: CalledUnits, except: readonly string[], lookup: Lookup): CalledUnits {
  const leftOut = except.map((text) => lookup.findUnit(text))
  const each = units.each.filter(([unit]) => !leftOut.some((match) => match?.isSure && match.units[0] === unit))
  return { ...units, each, isSure: units.isSure && each.length === units.each.length - except.length }
}

function readLine(paragraph: Paragraph, line: number): void {
  const text = paragraph.lines[line] ?? ""
  const number = NUMBERING.exec(text)?.[0] ?? ""
  const label = LABEL.exec(text.slice(number.length))
  if (label) paragraph.isObserver = /列席|observers/iu.test(label[1] ?? label[2] ?? "")
  const start = number.length + (label?.[0].length ?? 0)
  paragraph.understand({ line, range: { from: 0, to: start } })
  if (start > 0) paragraph.endSentence()
  const phrases = splitPhrases(text, start, paragraph.lookup)
  for (const phrase of phrases) {
    readPhrase(paragraph, line, phrase)
    if (/[；;。.]/u.test(phrase.after)) paragraph.endSentence()
  }
  if (!/[、，,]/u.test(phrases.at(-1)?.after ?? "")) paragraph.endSentence()
}

function readUnits(paragraph: Paragraph, at: At, text: string, phrase: Phrase, details: PhraseDetails): boolean {
  const inner = /^(.+?[(（][^()（）]+[)）])(.+)$/u.exec(text)
  const own =
    inner && readDetails(paragraph.lines[at.line] ?? "", { ...at.range, to: at.range.from + (inner[1]?.length ?? 0) })
  if (own && own.core.to < at.range.to - (inner[2]?.length ?? 0) && isOwnAsk(inner[2] ?? "")) {
    // 各乡镇（石桥乡除外）镇长: the remark is about the units, and the rest is the requirement.
    const units = { line: at.line, range: own.core }
    const listed = { ...own, count: null, hasRemark: false }
    if (
      !readUnits(paragraph, units, textAt(paragraph.lines[at.line] ?? "", own.core), phrase, listed) ||
      !paragraph.run
    )
      return false
    paragraph.addAsk(paragraph.run, inner[2] ?? "", { ...details, count: details.count ?? own.count }, own.hasRemark)
    for (const range of own.understood) paragraph.understand({ line: at.line, range })
    paragraph.use({ line: at.line, range: { ...at.range, from: at.range.to - (inner[2]?.length ?? 0) } })
    return true
  }
  const read = readUnitPhrase(text, paragraph.lookup)
  if (!read || (!read.units && (!paragraph.run || paragraph.run.asks.length > 0))) return false
  const part = ([from, to]: readonly [number, number]): At => ({
    line: at.line,
    range: { from: at.range.from + from, to: at.range.from + to },
  })
  // 区财政局：张三 is a heading for names.
  const following = paragraph.lines[at.line]?.slice(phrase.to + 1, phrase.to + LONGEST_PHRASE).trim() ?? ""
  const [next] = /[:：]/u.test(phrase.after) ? splitPhrases(following, 0, paragraph.lookup) : []
  if (next && read.ask === "" && !isOwnAsk(textAt(following, readDetails(following, next).core) || "负责人"))
    return false
  paragraph.readTitles()
  const hasAsk = read.ask !== "" || details.count !== null || details.hasRemark || details.isObserver
  // A count or a remark without 各 is about its own unit alone.
  const isOwn = hasAsk && read.ask === "" && !details.isEach && !details.isObserver
  const earlier = paragraph.run
  if (!paragraph.run || paragraph.run.asks.length > 0 || isOwn) {
    paragraph.run = { units: [], asks: [] }
    paragraph.found.push(paragraph.run)
  }
  if (read.units) {
    const units = withoutExcepted(read.units, details.except, paragraph.lookup)
    paragraph.run.units.push({ ...units, ...part(read.unitsAt), isObserver: paragraph.isObserver })
    paragraph.callsUnits ||=
      units.each.length > 1 || /[、；;]|及|和|and/u.test(phrase.before + phrase.after.replace(/[；;]$/u, ""))
  }
  if (hasAsk) paragraph.addAsk(paragraph.run, read.ask, details)
  if (isOwn && earlier?.asks.length === 0) paragraph.run = earlier
  paragraph.use(part(read.askAt))
  return true
}

function readPhrase(paragraph: Paragraph, line: number, phrase: Phrase): void {
  if (phrase.to - phrase.from > LONGEST_PHRASE) {
    paragraph.lastWasPerson = false
    return
  }
  const details = readDetails(paragraph.lines[line] ?? "", phrase)
  const at = { line, range: details.core }
  const text = textAt(paragraph.lines[line] ?? "", details.core)
  const followsName = paragraph.lastWasPerson && /^\s*$/u.test(phrase.before)
  paragraph.lastWasPerson = false
  if (/^[及和与]|and|&/u.test(phrase.after.trim()) || phrase.after === "以及")
    paragraph.understand({ line, range: { from: phrase.to, to: phrase.to + phrase.after.length } })
  const isRead = readCore(paragraph, at, text, phrase, details, followsName)
  // The requirement of the units before it may be in words that are not read.
  const isOpen = !isRead || paragraph.titles.at(-1)?.range === at.range
  if (isOpen && paragraph.run?.asks.length === 0 && endsAsAsk(text))
    paragraph.run.asks.push({ ...NO_ASK, isDoubtful: true })
  if (!isRead) return
  for (const range of details.understood) paragraph.understand({ line, range })
}

function readCore(
  paragraph: Paragraph,
  at: At,
  text: string,
  phrase: Phrase,
  details: PhraseDetails,
  followsName: boolean,
): boolean {
  const { run, lookup } = paragraph
  if (text === "") {
    if (run && details.count !== null) paragraph.readCount(run, details)
    return run !== null || details.count === null
  }
  const except = readException(text)
  if (run && except) {
    run.units.splice(
      0,
      Infinity,
      ...run.units.map((units) =>
        units.each.length > 1 ? { ...units, ...withoutExcepted(units, except, lookup) } : units,
      ),
    )
    paragraph.understand(at)
    return true
  }
  const isUnit = lookup.findUnit(text)?.isSure === true
  const person = isUnit ? null : readPersonPhrase(text, lookup, false)
  if (person) paragraph.readPerson(at, person, details)
  else if (followsName && (isUnit ? lookup.findUnit(text)?.units[0] === paragraph.lastUnit : isTitle(text))) {
    paragraph.lastWasPerson = true
    return false
  } else if (readHolders(text, lookup).some(({ doubt }) => doubt === null) && !(run && /[及和与]/u.test(phrase.before)))
    paragraph.titles.push({ ...at, text })
  else if (run && run.asks.length < MOST_ASKS && !isUnit && isOwnAsk(text)) {
    paragraph.addAsk(run, text, details, run.asks.length > 0 && /[，,]/u.test(phrase.before))
    paragraph.use(at)
  } else return readUnknown(paragraph, at, text, phrase, details)
  return true
}

function readUnknown(paragraph: Paragraph, at: At, text: string, phrase: Phrase, details: PhraseDetails): boolean {
  const person = readPersonPhrase(text, paragraph.lookup, true)
  const units = readUnitPhrase(text, paragraph.lookup)?.units
  if (person && !(units && (!units.isNew || paragraph.run?.asks.length === 0)))
    paragraph.readPerson(at, person, details)
  else if (isTitle(text) && (!units || units.isNew) && phrase.after === "、") {
    // 区政府党组成员、办公室主任孙立新: the name decides what the title is.
    const rest =
      paragraph.lines[at.line]?.slice(phrase.to + 1, phrase.to + LONGEST_PHRASE).split(/[，,；;。]/u)[0] ?? ""
    const isBeforeName = rest
      .split("、")
      .some((part) => [false, true].some((isNew) => readPersonPhrase(part, paragraph.lookup, isNew)))
    if (!isBeforeName && units) return readUnits(paragraph, at, text, phrase, details)
    paragraph.titles.push({ ...at, text })
  } else if (!readUnits(paragraph, at, text, phrase, details)) {
    if (!isTitle(text)) return false
    paragraph.titles.push({ ...at, text })
  }
  return true
}

const identity = ({ readings: [{ unit, askedFor, person }] }: Mention): string =>
  person ? (person.personId ?? person.name) : `${unit} ${askedFor}`

/**
 * Reads a notice's paragraph of attendees. A phrase is read whole or not at all, and one that is not read leaves the others as they
 * are. A person or place that two phrases call for counts once.
 */
export function readAttendees(lines: readonly string[], lookup: Lookup): Attendees {
  const reader = new Paragraph(lines, lookup)
  for (const at of lines.keys()) readLine(reader, at)
  reader.endSentence()
  // An unknown word may only end as a unit's name does. Without a directory, a list of such words is all there is to go by.
  const trustsNew = lookup.units.length === 0 && reader.callsUnits
  const all = reader.found.flatMap((found): Counted | Counted[] =>
    "units" in found ? mentionsOfRun(found, trustsNew) : found,
  )
  const firsts = new Map(all.toReversed().map((mention) => [identity(mention), mention]))
  const mentions: Mention[] = []
  for (const { count = 1, ...mention } of all) {
    const { line, range, doubt } = mention
    const isFirst = firsts.get(identity(mention))?.range === range
    if (isFirst && mentions.length + count > MOST_MENTIONS) continue
    if (isFirst) mentions.push(...new Array<Mention>(count).fill(mention))
    if (doubt !== "unit") reader.spans[line]?.push({ ...range, use: "understood" })
  }
  return { mentions, spans: reader.spans, callsUnits: reader.callsUnits }
}

/** The spans of a paragraph, with those of the mentions that make a row. */
export function spansWith({ spans }: Attendees, mentions: readonly Mention[]): Span[][] {
  const byLine = groupedBy(mentions, ({ line }) => line)
  return spans.map((own, at) => [
    ...own,
    ...(byLine.get(at) ?? []).map(({ range, doubt }): Span => ({ ...range, use: doubt ? "offered" : "used" })),
  ])
}
