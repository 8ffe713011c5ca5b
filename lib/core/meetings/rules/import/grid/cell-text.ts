import { clauses, listed, phrases, withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { onlyNames } from "../../person-name"
import { isOnline, isPlace } from "../../places"
import { cutAtLabels, labelOf } from "../labelled"
import { timeBeside } from "../time-first"

/** One meeting as a cell names it. */
export type CellMeeting = {
  title: string
  time: string
  /** 上午, where the cell itself says it. */
  half: string
  room: string
  scope: string
  chair: string
  speaker: string
  moderator: string
  note: string
  description: string
}

const nothing = (): CellMeeting => ({
  title: "",
  time: "",
  half: "",
  room: "",
  scope: "",
  chair: "",
  speaker: "",
  moderator: "",
  note: "",
  description: "",
})

/** A meeting as the cells of a row of a list. */
export const cellsOf = ({ half, ...parts }: CellMeeting): Record<string, string | null> =>
  Object.fromEntries(Object.entries({ ...parts, period: half }).map(([field, text]) => [field, text || null]))

/** 1. 党组会 2. 主任会议; not 1.5 and not 3.2. */
const NUMBERED = /^(?:\d{1,2}\s*[.．、)）](?!\d)|[（(]\d{1,2}[)）]|[①-⑳]|[-•●▪◆■*]\s*(?=[^\s*]))\s*/u
const MEETS = /(?:会|会议|例会|大会|培训|学习|座谈|接待|活动|讲座|论坛|调研|考察|视察)$/u
const BEHIND = /^(.*\S)\s*[（(【[]([^()（）【】[\]]+)[)）】\]]$/su
/** 党组会 第一会议室, 党组会，第一会议室, 党组会@302. */
const PLACE_BEHIND = /^(.*[^\s,，、/@—–-])\s*[\s,，、/@—–-]\s*([^\s,，、/@—–-]+)$/su

/** 在大礼堂召开党组会. */
const HELD_AT = /^在(.{2,23}?)(?:召开|举行|举办)(.+)$/su

/** 上午：党组会; 下午茶 is no time. */
const HALF_FIRST = /^(上午|中午|下午|晚上)(?!茶)\s*[:：,，]?\s*(.*)$/su
const ALL_DAY = /^(全天|全日|整天)\s*[:：,，]?\s*(.*)$/su
/** 张伟、李娜参加. */
const ROLE_BEHIND = /(参加|出席|参会|陪同|主持)$/u

/** A cell with more lines is a text. As the title of one meeting it is too long, and refused by name. */
const MOST_LINES = 200

/** Lines, and what stands between semicolons outside brackets. In an English title, with no time or label, a semicolon is punctuation. */
const linesOf = (text: string): string[] =>
  (/[\p{sc=Han}:]/u.test(text) ? partsOutsideBrackets(text, ";；") : [text]).flatMap((part) =>
    part
      .split(/[\r\n]+/)
      .map((line) => line.trim())
      .filter((line) => line !== ""),
  )

/** What the labels of a cell already say, and how its speakers are told. */
type Around = {
  /** It has a clock time, so 全天 and 上午 are words of its title. */
  readonly isTimed?: boolean
  /** It has a room, so Hall and Room are words of its title or of a name. */
  readonly isPlaced?: boolean
  readonly isSpeaker?: (text: string) => boolean
}

const isLatin = (text: string): boolean => !/\p{sc=Han}/u.test(text)
/** Wax seals (Ben Rook), Wax seals – Ben Rook, Wax seals by Ben Rook. */
const SPEAKER_BEHIND = /^(.*\S)(?: \(([^()]+)\)| (?:[-–—|/]|by) (.+))$/su

/** Among words in title case a name does not stand out: "Workshop – Advanced Git" stays whole. */
function withoutSpeaker(text: string, into: CellMeeting, { isSpeaker }: Around): string {
  const [, title = "", inBrackets, behind] = SPEAKER_BEHIND.exec(text.length > 400 ? "" : text) ?? []
  const name = inBrackets ?? (/ \p{Ll}{4}/u.test(title) ? behind : undefined)
  if (name === undefined || !isSpeaker?.(name)) return text
  into.speaker = name
  return title
}

function isTime(text: string, when: WhenReader): boolean {
  // 301 is a room, and 开会（301） no time.
  const written = /\d\s*(?:[:：∶.．点时h]|[-–—~～至到]\s*\d)/i.test(text) ? when(text, "clock") : null
  return written !== null && written.spans.length > 0
}

/** 9:00 党组会, 上午党组会, 全天 培训 → the time, and the rest. */
function splitTime(text: string, when: WhenReader, around: Around): { time: string; half: string; rest: string } {
  if (isTime(text, when)) return { time: text, half: "", rest: "" }
  const clock = timeBeside(text, when)
  if (clock) return { ...clock, half: "" }
  if (around.isTimed) return { time: "", half: "", rest: text }
  const [, time = "", whole = ""] = ALL_DAY.exec(text) ?? []
  if (time !== "") return { time, half: "", rest: whole }
  const [, half = "", rest = text] = HALF_FIRST.exec(text) ?? []
  return { time: "", half, rest }
}

class CellReader {
  readonly all: CellMeeting[] = []
  private current: CellMeeting | null = null
  /** The cell begins with a time: each further time begins a meeting. */
  private timesLead = false

  constructor(
    private readonly when: WhenReader,
    private readonly isRoom: (text: string) => boolean,
    private readonly around: Around,
  ) {}

  begin(): CellMeeting {
    this.current = nothing()
    this.all.push(this.current)
    return this.current
  }

  isWhere(text: string): boolean {
    if (this.isRoom(text)) return true
    return !(this.around.isPlaced && isLatin(text)) && (isPlace(text) || isOnline(text))
  }

  /** Which part of a meeting a text in brackets is: 301会议室, 9:00, 张伟、李娜参加. */
  private partOf(text: string): "time" | "room" | "scope" | "chair" | null {
    if (isTime(text, this.when)) return "time"
    if (this.isWhere(text)) return "room"
    const role = ROLE_BEHIND.exec(text)?.[1]
    return onlyNames(text.replace(ROLE_BEHIND, "").trimEnd()) ? (role === "主持" ? "chair" : "scope") : null
  }

  /** Takes time, place and people out of the brackets behind a title. 党组会（扩大） stays as it is. */
  fromBrackets(title: string, into: CellMeeting): string {
    const [, before = "", inside = ""] = BEHIND.exec(title) ?? []
    const rest: string[] = []
    for (const part of inside.split(/[,，;；]/).map((piece) => piece.trim())) {
      const key = this.partOf(part)
      if (!key) rest.push(part)
      else if (key === "room") into.room = phrases([into.room, part], officeLocale())
      else into[key] = listed([into[key], part.replace(ROLE_BEHIND, "").trimEnd()].filter(Boolean), officeLocale())
    }
    if (inside === "" || rest.length === inside.split(/[,，;；]/).length) return title
    const bare = this.fromBrackets(before, into)
    return withRemark(bare, phrases(rest, officeLocale()), officeLocale())
  }

  titled(text: string, into: CellMeeting): void {
    const [, where = "", what = ""] = HELD_AT.exec(text) ?? []
    const placed = into.room === "" && where !== "" && this.isWhere(where)
    if (placed) into.room = where
    const outside = this.fromBrackets(placed ? what : text, into)
    const timed = into.time === "" ? timeBeside(outside, this.when) : null
    if (timed) into.time = timed.time
    const bare = timed?.rest ?? outside
    const [, title = "", place = ""] = into.room === "" ? (PLACE_BEHIND.exec(bare) ?? []) : []
    // "Escape room" and "Tour of the Library" are titles.
    const isLastWord = isLatin(bare) && /^\p{L}+$/u.test(place) && bare === `${title} ${place}`
    if (place !== "" && !isLastWord && this.isWhere(place) && !this.isWhere(title)) into.room = place
    into.title = withoutSpeaker(into.room === place && place !== "" ? title : bare, into, this.around)
  }

  line(written: string): void {
    const text = written.replace(NUMBERED, "")
    const labelled = labelOf(text)
    const fresh = this.current === null || text !== written
    if (labelled) {
      const { part } = labelled
      const { current } = this
      // A second title, or a second time behind a title, belongs to the next meeting.
      const again = (part === "title" || part === "time") && current?.title !== "" && current?.[part] !== ""
      const into = current && !again ? current : this.begin()
      if (part === "title") this.titled(labelled.text, into)
      else into[part] = clauses([into[part], labelled.text], officeLocale())
      return
    }
    const { time, half, rest } = splitTime(text, this.when, this.around)
    const timed = time + half !== ""
    if (this.all.length === 0 && timed) this.timesLead = true
    const { current } = this
    if (rest === "" && current && !fresh && current.time === "" && !this.timesLead) {
      Object.assign(current, { time, half })
      return
    }
    if (fresh || !current || timed) {
      const into = this.begin()
      Object.assign(into, { time, half })
      if (rest !== "") this.titled(rest, into)
      return
    }
    this.further(rest, current)
  }

  /** A line below the first one of a meeting. */
  further(text: string, current: CellMeeting): void {
    const own = nothing()
    this.titled(text, own)
    const name = text.replace(/^(?:by|with|[-–—]) |^\((.*)\)$/iu, "$1")
    if (current.title === "")
      Object.assign(current, Object.fromEntries(Object.entries(own).filter(([, part]) => part !== "")))
    else if (this.isWhere(text.replace(/^[（(](.*)[)）]$/u, "$1")) && current.room === "")
      current.room = text.replace(/^[（(](.*)[)）]$/u, "$1")
    else if (this.around.isSpeaker?.(name)) current.speaker = clauses([current.speaker, name], officeLocale())
    else if (onlyNames(text)) current.scope = listed([current.scope, text].filter(Boolean), officeLocale())
    else if (own.room !== "" || own.time !== "" || (MEETS.test(text) && MEETS.test(current.title))) {
      this.all.push(own)
      this.current = own
    } else current.note = clauses([current.note, text], officeLocale())
  }
}

/**
 * The meetings that a cell of a grid names, each with what stands beside it: 9:00 党组会（第一会议室）, several lines, 地点：礼堂. What
 * belongs to no part of a meeting becomes its note.
 */
export function meetingsIn(
  text: string,
  when: WhenReader,
  isRoom: (text: string) => boolean,
  around: Around = {},
): CellMeeting[] {
  const lines = linesOf(text)
  if (lines.length > MOST_LINES) return [{ ...nothing(), title: text }]
  const reader = new CellReader(when, isRoom, around)
  for (const line of lines.flatMap(cutAtLabels)) reader.line(line)
  return reader.all.map((meeting) =>
    meeting.title !== ""
      ? meeting
      : { ...meeting, title: meeting.scope || meeting.room || meeting.note || text.trim().slice(0, 200) },
  )
}
