import { type LeadGround, type LeadTime, leadDeadline } from "@/lib/events/rules/lead-time"
import type { Zone } from "@/lib/kernel/zoned"
import { splitAnnotation } from "@/lib/names/rules/normalise"
import type { TaskRecord } from "../schema"
import { AREA_WORDS, areaOfTitle } from "./area-words"
import { leadInLine, timesInLine } from "./line-time"

type Ground = {
  readonly now: Date
  readonly zone: Zone
  readonly leadGround: LeadGround
  readonly staff: readonly { readonly id: string; readonly name: string }[]
  readonly meetings: readonly {
    readonly id: string
    readonly title: string
    readonly cancelled: boolean
  }[]
}
/** The parts of a line that can have several readings. Values are ids, an ISO instant, or "" for none. */
export type LinePart = "meeting" | "due" | "owner"

export type ReadLine = {
  readonly task: Pick<TaskRecord, "title" | "meetingId" | "dueAt" | "ownerId" | "helperIds" | "priority" | "area"> &
    LeadTime
  /** What has to be chosen before the task is saved. */
  readonly questions: readonly { readonly part: LinePart; readonly options: readonly string[] }[]
  /** Words that name a meeting, a time or an area that does not exist. */
  readonly unknown: readonly string[]
}

const NO_LEAD: LeadTime = { stage: "before", leadDays: null, leadMinutes: null }

/** Full-width digits and signs as the patterns expect them. Other punctuation stays as it was typed. */
const plainSigns = (line: string): string =>
  line.replace(/[０-９＠＃！]|(?<=[\d０-９])：/g, (sign) => sign.normalize("NFKC"))

function meetingsCalled(words: string, ground: Ground): string[] {
  const meetings = ground.meetings.filter(({ cancelled }) => !cancelled)
  const exact = meetings.filter(({ title }) => title === words)
  return (exact.length > 0 ? exact : meetings.filter(({ title }) => title.includes(words))).map(({ id }) => id)
}

/**
 * The staff named in a line. `alone`: the name stands by itself, or begins the line; otherwise it may be the object of the task
 * (提醒苏波).
 */
function staffIn(line: string, { staff }: Ground) {
  const words = line.split(/[\s、,，]+/).filter(Boolean)
  const named = staff
    .map(({ id, name }) => ({ id, name: line.includes(name) ? name : splitAnnotation(name).name }))
    .filter(({ name }) => line.includes(name))
  const whole = named.filter(
    ({ name }) => words.includes(name) || !named.some((other) => other.name !== name && other.name.includes(name)),
  )
  const first = words[0]?.replace(/^[请由让]/, "") ?? ""
  return whole.map((match) => ({ ...match, alone: words.includes(match.name) || first.startsWith(match.name) }))
}

/**
 * Reads a task from one line: 明天下午3点前 苏波 摆好桌牌 @第一次全体会议 #桌牌 !. It never guesses between two readings: it asks, and
 * takes the answers in `chosen`.
 */
export function readTaskLine(typed: string, ground: Ground, chosen: Partial<Record<LinePart, string>> = {}): ReadLine {
  let line = plainSigns(typed)
  const questions: ReadLine["questions"][number][] = []
  const unknown: string[] = []
  const take = (pattern: RegExp): string[] => {
    const found = [...line.matchAll(pattern)].map((match) => match[1] ?? "")
    line = line.replace(pattern, " ")
    return found
  }
  const settle = (part: LinePart, all: readonly string[]): string | null => {
    const options = [...new Set(all)]
    const answer = options.length > 1 ? options.find((option) => option === chosen[part]) : (options[0] ?? "")
    if (answer === undefined) questions.push({ part, options })
    return answer || null
  }
  const known = <T>(words: string, found: readonly T[]): readonly T[] => {
    if (found.length === 0) unknown.push(words)
    return found
  }

  const meetingId = settle(
    "meeting",
    take(/(?<![\w.])@([^\s@#!]+)/g).flatMap((words) => known(words, meetingsCalled(words, ground))),
  )
  const [area] = take(/(?<!\d)#([^\s@#!]+)/g).flatMap((words) =>
    known(
      words,
      Object.entries(AREA_WORDS).filter(([name]) => name.includes(words)),
    ),
  )
  const urgent = take(/(!+|(?<!\S)紧急(?!\S))/g).length > 0
  const counted = leadInLine(line)
  const [lead = NO_LEAD] = counted ? known(counted.text, counted.lead ? [counted.lead] : []) : []
  const times = counted ? [] : timesInLine(line, ground.now, ground.zone)
  const readings = times.flatMap(({ text, instants }) => known(text, instants).map((at) => at.toISOString()))
  const dueAt = leadDeadline({ ...lead, meetingId }, ground.leadGround)?.toISOString() ?? settle("due", readings)
  const due = counted ?? times.find(({ instants }) => instants.some((at) => at.toISOString() === dueAt)) ?? times[0]
  if (due) line = line.replace(due.text, " ")

  const named = staffIn(line, ground)
  const doers = named.filter(({ alone }) => alone)
  const ownerId = settle("owner", doers.length > 0 ? doers.map(({ id }) => id) : [...named.map(({ id }) => id), ""])
  const once = doers.filter(({ name }) => doers.filter((other) => other.name === name).length === 1)
  for (const { name } of doers.filter((doer) => once.includes(doer) || !ownerId || doer.id === ownerId))
    line = line.replace(name, " ")
  const title = line
    .replace(/^\s*[请由让]\s/, "")
    .replace(/^[\s、,，]*(?:负责(?!人))?|(?<![\s、,，])[\s、,，]+$/g, "")
    .replace(/\s+/g, " ")
    .trim()
  const helperIds = ownerId ? once.map(({ id }) => id).filter((id) => id !== ownerId) : []
  return {
    questions,
    unknown,
    task: {
      title,
      meetingId,
      dueAt,
      ...lead,
      ownerId,
      helperIds,
      priority: urgent ? 1 : 2,
      area: area?.[1] ?? areaOfTitle(title),
    },
  }
}
