import { NUMBERED } from "@/lib/kernel/official/typed-list"
import { isRemark } from "@/lib/kernel/sheets/records"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { cellsOf, meetingsIn } from "./grid/cell-text"
import { cutAtLabels, labelOf, type MeetingPart } from "./labelled"
import type { SheetRecord } from "./schema"

/** A day or a time with its weekday and its end is no longer. */
const LONGEST_WHEN = 60
const BEGINS_AS_WHEN =
  /^(?:[\d０-９]|[上下中]午|晚|早|全天|星期|周[一二三四五六日]|[一二三四五六七八九十两〇]{1,4}[年月点时])/u
/** Where a day or a time can end. A lone numeral behind it begins the title: 9:00 3号楼. */
const ENDS_AS_WHEN =
  /(?:[:：][\d０-９]{2}分?|[点时](?:[半整]|[\d一二三四五十]{1,3}分)?|[点时]\d\d|[日号午]|晚上|全天|(?:星期|周)[一二三四五六日天][)）]?|\d{4}[-/.]\d{1,2}[-/.]\d{1,2})$/u
/** It cannot be read, and is meant as a day: 1月32日, 第二天. */
const LOOKS_LIKE_DAY =
  /^(?:(?:\d{4}年)?\d{1,2}月\d{1,2}[日号]|\d{4}[-/.]\d{1,2}[-/.]\d{1,2}|第[一二三四五六七八九十\d]{1,2}[天日]|次日)/u
/** A clock time anywhere in a line, with its part of the day and its end. */
const CLOCK =
  /(?:[上下中]午|晚上?)?\s?\d{1,2}[:：]\d{1,2}(?:\s?[-—–~～至到]{1,2}\s?(?:[上下中]午)?\d{1,2}[:：]\d{1,2})?/u
/** The time of a meeting stands among its first lines. */
const LABELLED_LINES = 12
/** 1月12日会议安排 */
const OF_THE_DAY = /^(?:会议)?(?:安排|日程)?表?$/u

/** 【时间】 is a label, and 【1月12日】 a day. */
const withoutBlackBrackets = (line: string): string =>
  line.replace(/【([^【】]{1,30})】[:：]?/gu, (whole, inside: string, at: number) => {
    if (labelOf(`${inside}：…`)) return ` ${inside}：`
    return at === 0 ? `${inside} ` : whole
  })

/** A line as the day or time that it names, and what else it says. */
type Start = { when: string; rest: string }

/** The longest start of a line that is wholly a day or a time, and what follows it. */
function whenFirst(line: string, read: WhenReader): Start | null {
  if (!BEGINS_AS_WHEN.test(line)) return null
  for (let end = Math.min(line.length, LONGEST_WHEN); end > 1; end--) {
    const when = line.slice(0, end)
    // A further cell without a figure is the title, although 全天报到 could be part of a time.
    if (/\d[:：]\d\d[^\t]*\t+[^\t\d]+$/u.test(when)) continue
    const whole =
      end === line.length || (ENDS_AS_WHEN.test(when) && !/^(?:\d|\s*[-—–~～至]+\s*\d)/u.test(line.slice(end)))
    const written = whole ? read(when.replace(/\t+/g, " "), "clock") : null
    if (written && written.remarks.length === 0)
      return { when: when.replace(/\t+/g, " "), rest: line.slice(end).replace(/^[\s,，:：、—–-]+/u, "") }
  }
  return null
}

/** The lines of one meeting. `when`: what stood before the first of them. */
type Block = { row: number; when: string; lines: string[]; numbered: boolean }

function recordsOf({ row, when, lines }: Block, read: WhenReader, isRoom: (text: string) => boolean): SheetRecord[] {
  const meetings = meetingsIn(lines.join("\n"), read, isRoom, { isTimed: hasClock(when, read) })
  if (meetings.length === 0) return [{ row, cells: { time: when } }]
  return meetings.map((meeting, part) => {
    const cells = cellsOf(meeting)
    // 1月12日 before the title and 时间：9:00 behind it are both needed.
    const times: SheetRecord["cells"] =
      meeting.time === "" ? { time: when || cells.period || null } : part === 0 && when ? { day: when } : {}
    return { row, ...(part > 0 ? { part } : {}), cells: { ...cells, ...times } }
  })
}

const partOf = (line: string): MeetingPart | undefined => labelOf(line.replace(NUMBERED, ""))?.part
const hasTimeLabel = (line: string): boolean => cutAtLabels(line).some((piece) => partOf(piece) === "time")
const hasClock = (when: string | undefined, read: WhenReader): boolean => (read(when, "clock")?.spans.length ?? 0) > 0

/**
 * The day or part of the day that a line names for the lines below it, and what else it says; null for other lines. Above a
 * line that begins with a clock time, 1.12 is a day too, and the text behind a day is its theme.
 */
function dayOfLine(line: string, next: string, read: WhenReader): { day: string; theme: string } | null {
  const below = whenFirst(next.replace(NUMBERED, ""), read)?.when
  const heads = hasClock(below, read) && read(below, "clock")?.days.length === 0
  const asDay = read(line, "day")
  if (heads && asDay && asDay.days.length > 0 && asDay.spans.length === 0) return { day: line, theme: "" }
  const start = whenFirst(line, read)
  if (!start) return LOOKS_LIKE_DAY.test(line) ? { day: line, theme: "" } : null
  if (hasClock(start.when, read) || CLOCK.test(start.rest)) return null
  if (OF_THE_DAY.test(start.rest)) return { day: start.when, theme: "" }
  return heads && read(start.when, "day")?.days.length ? { day: start.when, theme: start.rest } : null
}

/** The time and the text with which a line begins a meeting; null for a line that goes on with the `open` one. */
function beginning(text: string, next: string, open: Block | null, read: WhenReader): Start | null {
  const line = text.replace(NUMBERED, "")
  const part = partOf(text)
  const start = whenFirst(line, read)
  if (start) return start
  const timed = open !== null && (open.when !== "" || open.lines.slice(0, LABELLED_LINES).some(hasTimeLabel))
  if (part === "time") return open && !timed ? null : { when: "", rest: line }
  if (part !== undefined && part !== "title") return null
  if (hasTimeLabel(line) || partOf(next) === "time") return { when: "", rest: line }
  const [clock] = CLOCK.exec(line) ?? []
  const isAgenda = line !== text && open?.numbered === false
  if (clock === undefined || isAgenda || isRemark(line)) return null
  return { when: clock.trim(), rest: line.replace(clock, "\t").replace(/[(（]\t[)）]/u, "\t") }
}

/**
 * A schedule that is written as text, as the rows of a list. A line with a day alone holds for those below it. A meeting begins
 * at a line with its time, or at the title above a line 时间：…. Numbered lines below it are its agenda, and become its note.
 * `titles`: the lines before the first day or meeting.
 */
export function readTextLines(
  written: readonly { row: number; text: string }[],
  read: WhenReader,
  isRoom: (text: string) => boolean,
): { records: SheetRecord[]; titles: string[] } {
  const lines = written
    .map(({ row, text }) => ({ row, text: withoutBlackBrackets(text.trim()).trim() }))
    .filter(({ text }) => text !== "")
  const pieces: (Block | SheetRecord)[] = []
  const titles: string[] = []
  let open: Block | null = null
  for (const [index, { row, text }] of lines.entries()) {
    const line = text.replace(NUMBERED, "")
    const next = lines[index + 1]?.text ?? ""
    const { day, theme } = dayOfLine(line, next, read) ?? {}
    const begun: Start | null = day === undefined ? beginning(text, next, open, read) : null
    const isLabelled = partOf(text) !== undefined
    if (day !== undefined) {
      pieces.push({ row, cells: { day }, alone: day })
      if (theme) pieces.push({ row, part: 1, cells: {}, alone: theme })
      open = null
    } else if (!begun && pieces.length === 0) titles.push(text)
    else if (!begun && !isLabelled && isRemark(text)) {
      pieces.push({ row, cells: {}, alone: text })
      open = null
    } else if (!begun && open)
      open.lines.push(line === text || isLabelled || open.lines.length === 0 ? line : `备注：${text}`)
    else {
      const { when, rest }: Start = begun ?? { when: "", rest: line }
      open = { row, when, lines: rest.split("\t").filter((cell) => cell.trim() !== ""), numbered: line !== text }
      pieces.push(open)
    }
  }
  return { records: pieces.flatMap((piece) => ("lines" in piece ? recordsOf(piece, read, isRoom) : piece)), titles }
}
