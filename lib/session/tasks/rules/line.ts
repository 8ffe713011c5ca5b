import { type LeadContext, type LeadTime, stageAtMeeting } from "@/lib/core/events/rules/lead-time"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import type { CountStep } from "@/lib/core/office/schema/period"
import { pick } from "@/lib/kernel/pick"
import type { TaskRecord } from "../schema"
import { parseUnlistedId } from "../schema/choices"
import { areaOfTitle, areasCalled } from "./area-words"
import { deadlinesOfTime, preferDaytime, timesOfLine } from "./line-deadline"
import { findNamedMeetings } from "./line-meeting"
import { type ChooseOwner, fullNamesIn, type LinePeople, readEnglishPeople } from "./line-names"
import { findNameBeforeTime, type OwnerContact, splitAtContact } from "./line-new-name"
import { type PeopleReader, readOwner, takeOwnerTag } from "./line-owner"
import { titleWithSpan } from "./written-deadline"

type Ground = {
  readonly now: Date
  readonly leadGround: LeadContext
  readonly staff: readonly { readonly id: string; readonly name: string; readonly isSelf?: boolean }[]
  readonly meetings: readonly {
    readonly id: string
    readonly title: string
    readonly cancelled: boolean
  }[]
}
/** The parts of a line that can have several readings. Values are ids, an ISO instant, or "" for none. */
export type LinePart = "meeting" | "due" | "owner"
/** The answers to the questions about a line. `keepUnread`: what only looks like a time belongs to the title. `declineNew`: add no person. */
export type LineChoices = Partial<Record<LinePart, string>> & {
  readonly keepUnread?: boolean
  readonly declineNew?: boolean
}

export type ReadLine = {
  readonly task: Pick<
    TaskRecord,
    "title" | "meetingId" | "startsAt" | "dueAt" | "ownerId" | "helperIds" | "priority" | "area"
  > &
    LeadTime
  /** What is written behind the name of a new owner. */
  readonly ownerContact?: OwnerContact
  /** The words from which the deadline was read; "" without one. */
  readonly dueWords: string
  /** What has to be chosen before the task is saved. */
  readonly questions: readonly { readonly part: LinePart; readonly options: readonly string[] }[]
  /** Words that name a meeting, a time or an area that does not exist, or look like a time and are not understood. */
  readonly unknown: readonly string[]
  /** Those of them that look like a time. */
  readonly unreadTimes: readonly string[]
  /** The years without a holiday notice whose working days were counted for the deadline. */
  readonly provisionalYears: readonly number[]
  /** How the deadline was counted, where it is the end of a period. */
  readonly dueSteps: readonly CountStep[]
}

const NO_LEAD: LeadTime = { stage: "before", leadDays: null, leadMinutes: null }

/** Full-width digits and signs as the patterns expect them. Other punctuation stays as it was typed. */
const plainSigns = (line: string): string =>
  line.replace(/[０-９＠＃！]|(?<=[\d０-９])：/g, (sign) => sign.normalize("NFKC"))

function meetingsCalled(words: string, context: Ground): string[] {
  const meetings = context.meetings.filter(({ cancelled }) => !cancelled)
  const exact = meetings.filter(({ title }) => title === words)
  return (
    exact.length > 0 ? exact : meetings.filter(({ title }) => title.toLowerCase().includes(words.toLowerCase()))
  ).map(({ id }) => id)
}

/** The staff whose names stand in a line, each as it is written there. */
const staffWritten = (line: string, { staff }: Ground) =>
  staff
    .map(({ id, name }) => ({ id, name: line.includes(name) ? name : splitAnnotation(name).name }))
    .filter(({ name }) => line.includes(name))

/**
 * The staff named in a line. `alone`: the name stands by itself, or begins the line; otherwise it may be the object of the task
 * (提醒苏波).
 */
function staffIn(line: string, context: Ground) {
  const words = line.split(/[\s、,，]+/).filter(Boolean)
  const named = staffWritten(line, context)
  const whole = named.filter(
    ({ name }) => words.includes(name) || !named.some((other) => other.name !== name && other.name.includes(name)),
  )
  const first = words[0]?.replace(/^[请由让]/, "") ?? ""
  return whole.map((match) => ({ ...match, alone: words.includes(match.name) || first.startsWith(match.name) }))
}

const JOINED_BY = /^\s*(?:会同|以及|[和与及跟同、])\s*/
const TOGETHER = /^\s*(?:一起|一同|共同)/

/** 苏波和陆翔: the names that are joined to the first doer's, and the line without them. A name that two of the staff share stays. */
function takeHelpers(line: string, context: Ground): { line: string; ids: string[] } {
  const named = staffIn(line, context).sort((a, b) => line.indexOf(a.name) - line.indexOf(b.name))
  const first = named.find(({ alone }) => alone)
  if (!first) return { line, ids: [] }
  const end = line.indexOf(first.name) + first.name.length
  const ids: string[] = []
  let rest = line.slice(end)
  for (let join = JOINED_BY.exec(rest); join; join = JOINED_BY.exec(rest)) {
    const after = rest.slice(join[0].length)
    const [next, another] = named.filter(({ name }) => after.startsWith(name))
    if (!next || another) break
    ids.push(next.id)
    rest = after.slice(next.name.length)
  }
  return ids.length === 0 ? { line, ids } : { line: `${line.slice(0, end)} ${rest.replace(TOGETHER, "")}`, ids }
}

const FIRST_PERSON = /^\s*(I['’]ll|I|me)(?=[\s:,])|^\s*(我)(?![们的方司局校院处部国省市县区])/i

/** The staff, and the writer once more under the pronoun that opens the line. */
function staffWithPronoun(line: string, { staff }: Ground): Ground["staff"] {
  const name = FIRST_PERSON.exec(line)?.[0].trim()
  const writer = staff.find(({ isSelf }) => isSelf)
  return name && writer ? [...staff, { id: writer.id, name }] : staff
}

/** Stands where a time was taken out: it parts names from other words, and leaves no gap in the title. */
const CUT = "\n"

function readChinesePeople(text: string, context: Ground, choose: ChooseOwner): LinePeople {
  const joined = takeHelpers(text, context)
  let { line } = joined
  const named = staffIn(line, context)
  const doers = named.filter(({ alone }) => alone)
  const ownerId = choose(doers.length > 0 ? doers.map(({ id }) => id) : [...named.map(({ id }) => id), ""])
  const once = doers.filter(({ name }) => doers.filter((other) => other.name === name).length === 1)
  for (const { name } of doers.filter((doer) => once.includes(doer) || !ownerId || doer.id === ownerId))
    line = line.replace(name, " ")
  const title = line
    .replace(/^\s*[请由让]\s/, "")
    .replace(/^(?:\s*同志(?!们))?(?:\s*[于在]\n)?[\s、,，:：]*(?:负责(?!人))?|(?<![\s、,，])[\s、,，]+$/g, "")
    .replaceAll(CUT, "")
    .replace(/\s+/g, " ")
    .trim()
  const helperIds = ownerId
    ? [...new Set([...joined.ids, ...once.map(({ id }) => id)])].filter((id) => id !== ownerId)
    : []
  return { title, ownerId, helperIds }
}

function readParts(typed: string, context: Ground, chosen: LineChoices): ReadLine {
  const tag = takeOwnerTag(typed, context.staff, (word) => meetingsCalled(word, context).length > 0)
  let line = tag?.line ?? typed
  const questions: ReadLine["questions"][number][] = []
  const unknown: string[] = []
  const take = (pattern: RegExp): string[] => {
    const found = [...line.matchAll(pattern)].map((match) => match[1] ?? "")
    line = line.replace(pattern, " ")
    return found
  }
  const settle = (part: LinePart, all: readonly string[]): string | null => {
    const options = [...new Set(all)]
    // The form offers every meeting, whatever the line says.
    if (part === "meeting" && chosen.meeting !== undefined) return chosen.meeting || null
    const answer = options.length > 1 ? options.find((option) => option === chosen[part]) : (options[0] ?? "")
    if (answer === undefined) questions.push({ part, options })
    return answer || null
  }
  const known = <T>(words: string, found: readonly T[]): readonly T[] => {
    if (found.length === 0) unknown.push(words)
    return found
  }

  const tagged = settle(
    "meeting",
    take(/(?<![\w.])@([^\s@#!]+)/g).flatMap((words) => known(words, meetingsCalled(words, context))),
  )
  const [area] = take(/(?<!\d)#([^\s@#!]+)/g).flatMap((words) => known(words, areasCalled(words)))
  const urgent = take(/(!+|(?<!\S)紧急(?!\S))/g).length > 0
  const isChinese = !isAlphabetic(line)
  const people = isChinese ? staffWritten(line, context).map(({ name }) => name) : fullNamesIn(line, context.staff)
  const newName = findNameBeforeTime(line, people)
  const { times, sure, unread } = timesOfLine(line, context.meetings, newName ? [...people, newName] : people)
  const [only] = sure && times.length === 1 && questions.length === 0 ? times : []
  const stated = tagged ?? (only ? settle("meeting", only.meetingIds) : null)
  const named = stated || questions.length > 0 ? [] : findNamedMeetings(line, context.meetings)
  const given = stated ?? settle("meeting", named.length > 1 ? [...named, ""] : named)
  const readings = times.map((time) => ({
    time,
    deadlines: preferDaytime(
      deadlinesOfTime(time, given, context.now, context.leadGround),
      context.now,
      context.leadGround.event.zone,
    ),
  }))
  const impossible = readings.filter(({ deadlines }) => deadlines.length === 0).map(({ time }) => time.words)
  const unreadTimes = chosen.keepUnread ? [] : [...unread, ...impossible]
  const deadlines = readings.flatMap((reading) => reading.deadlines)
  const options = [...deadlines.map(({ dueAt }) => dueAt ?? ""), ...(sure ? [] : [""])]
  // The deadline that is counted from a meeting waits for the answer about the meeting.
  const dueAt = only?.meetingIds.length && questions.length > 0 ? null : settle("due", options)
  const due = deadlines.find((deadline) => deadline.dueAt === dueAt && (sure || dueAt !== null))
  const taken = (due ?? (sure ? deadlines[0] : undefined))?.time
  const cut = taken?.places ?? []
  for (const { at, end } of [...cut].sort((a, b) => b.at - a.at)) line = line.slice(0, at) + CUT + line.slice(end)

  const choose: ChooseOwner = (ids) => settle("owner", ids)
  const staff = staffWithPronoun(line, context)
  const read: PeopleReader = isChinese
    ? (text, among, decide) => readChinesePeople(text, { ...context, staff: among }, decide)
    : readEnglishPeople
  const {
    title,
    ownerId,
    helperIds,
    unknown: unusedTag,
  } = readOwner(line, tag, staff, read, choose, chosen.declineNew === true)
  if (unusedTag) unknown.push(unusedTag)
  const meetingId = due?.meetingId ?? given
  const meeting = context.leadGround.meetings.find(({ id }) => id === meetingId)
  const lead = pick(due ?? NO_LEAD, ["stage", "leadDays", "leadMinutes"])
  const deadline = { ...lead, meetingId, dueAt: dueAt ? new Date(dueAt) : context.now }
  return {
    questions,
    unknown: [...unknown, ...unreadTimes],
    unreadTimes,
    dueWords: due?.time.words ?? "",
    provisionalYears: due?.provisionalYears ?? [],
    dueSteps: due?.steps ?? [],
    task: {
      title: taken ? titleWithSpan(title, taken) : title,
      meetingId,
      startsAt: due?.startsAt ?? null,
      dueAt,
      ...lead,
      stage: meeting ? stageAtMeeting(deadline, meeting) : lead.stage,
      ownerId,
      helperIds,
      priority: urgent ? 1 : 2,
      area: area ?? areaOfTitle(title),
    },
  }
}

/**
 * Reads a task from one line: 明天下午3点前 苏波 摆好桌牌 @第一次全体会议 #桌牌 !. Where two readings are likely it asks, and
 * takes the answers in `chosen`.
 */
export function readTaskLine(typed: string, context: Ground, chosen: LineChoices = {}): ReadLine {
  const line = plainSigns(typed)
  const split = splitAtContact(line)
  if (split) {
    const read = readParts(`${split.before} ${split.after.replace(/^[ ,]+/, "")}`, context, chosen)
    const offered = read.questions.find(({ part }) => part === "owner")?.options[0]
    const owner = parseUnlistedId(read.task.ownerId ?? offered ?? "")
    if (owner?.kind === "new" && split.before.endsWith(owner.key)) return { ...read, ownerContact: split.contact }
  }
  return readParts(line, context, chosen)
}
