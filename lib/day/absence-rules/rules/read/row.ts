import { plainOptions } from "@/lib/core/imports/rules/doubts"
import { joinKept } from "@/lib/core/imports/rules/kept"
import { type Choices, whichValue } from "@/lib/core/imports/rules/kinds/choice"
import { withLostZero } from "@/lib/core/imports/rules/kinds/day"
import { writtenIn } from "@/lib/core/imports/rules/row"
import { SKIP, TYPED } from "@/lib/core/imports/schema/preview"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { type FileRecord, RECORD_STANDINGS } from "../../schema/record"
import { OCCASIONS } from "../../schema/rule-set"
import { plainMeetingName } from "../meeting-names"
import { knownDate } from "../words"
import type { GridEntry } from "./grid-row"
import { dayIn, isBareName, kindOfMeeting, type RecordKind, type SheetTitle } from "./headings"
import type { RecordContext, RecordRow } from "./list"
import { type Legend, leaveIn, type Mark, markOf } from "./marks"
import { statedIn } from "./person"
import { type Sitting, scheduledSitting } from "./scheduled"
import { isRemarkHeading, leaveHintOf, settleLeave, withAsides } from "./sheet"

/** What a sheet says of all its rows. `kinds`: those that were worked out, by what the cells say. */
type SheetFacts = {
  readonly title: SheetTitle
  readonly legend: Legend
  readonly when: WhenReader
  readonly scheduled: RecordContext["scheduled"]
  readonly scheduledOn: RecordContext["scheduledOn"]
  readonly kinds: Map<string, RecordKind | undefined>
}

/** A record without its person. */
type Impersonal = Omit<FileRecord, "person" | "traits">

const STANDINGS = { values: RECORD_STANDINGS, words: "absenceRules.standing", label: "absenceRules.fields.standing" }
const KINDS = { values: OCCASIONS, words: "absenceRules.category", label: "absenceRules.fields.category" }

/** Columns that are ticked, in place of one that says where somebody stands. */
const TICKED = [
  ["missed", "absent"],
  ["leave", "leave"],
  ["late", "late"],
  ["early", "early"],
] as const

function leaveOutAsAnswered(row: RecordRow): undefined {
  row.note(null, "row_by_user", "note")
  row.settle("skipped")
}

/** Asks which value a text means. Undefined while the row waits, and when the user leaves such rows out. `day`: that of a meeting. */
function asked<Value extends string>(
  row: RecordRow,
  field: "standing" | "category" | "meeting",
  choices: Choices<Value>,
  text: string,
  day?: string,
): Value | undefined {
  const doubt = whichValue(choices, text.slice(0, 80))
  const options = [...doubt.options, ...plainOptions(SKIP)]
  // 第1次会议 is another meeting in the next file, unless its day is the same.
  const scope = day ? { key: `${doubt.key}:${day}`, lasting: choices.values } : field === "meeting" && { lasting: [] }
  const answer = row.ask(field, { ...doubt, options, ...scope })
  return answer === SKIP ? leaveOutAsAnswered(row) : choices.values.find((value) => value === answer)
}

/** What a cell says, or else the user. Null: there is nothing to record. */
function markIn(row: RecordRow, text: string, legend: Legend): ReturnType<typeof markOf> {
  const mark = markOf(text, legend)
  if (mark !== undefined) return mark
  const standing = asked(row, "standing", STANDINGS, text)
  return standing && { standing, reason: "" }
}

const isTicked = (text: string): boolean => text !== "" && yesOrNo(text) !== false && leaveIn(text) !== false

/** Where somebody stands by the columns of their row. Null when they do not say, or contradict each other. */
function markOfRow(row: RecordRow, legend: Legend): ReturnType<typeof markOf> {
  const { standing } = row.values
  const cells = standing?.isMissed ? { ...row.values, missed: standing.text } : row.values
  const written = standing?.isMissed ? null : markIn(row, standing?.text ?? writtenIn(row, "standing"), legend)
  if (written === undefined) return undefined
  const ticked = (meant: Mark["standing"]): boolean =>
    TICKED.some(([field, own]) => own === meant && isTicked(cells[field] ?? ""))
  if (written && written.standing !== "present") return written
  if (written && ticked("absent")) return null
  const slip = (["late", "early"] as const).find(ticked)
  if (slip) return { standing: slip, reason: "" }
  if (written) return written
  if (ticked("absent") || ticked("leave")) return { standing: ticked("leave") ? "leave" : "absent", reason: "" }
  return /^(?:否|no?)$/i.test(cells.missed ?? "") ? { standing: "present", reason: "" } : null
}

function kindOfRow(row: RecordRow, stated: string, name: string, { title, kinds }: SheetFacts): RecordKind | undefined {
  const key = `${stated}\n${name}`
  if (!kinds.has(key)) kinds.set(key, kindOfMeeting(stated, name, title))
  const kind = kinds.get(key)
  const category =
    kind?.category ?? asked(row, stated ? "category" : "meeting", KINDS, stated || name || row.section.table.sheet)
  return category && { category, assumed: kind?.assumed ?? [] }
}

/** A meeting whose kind nothing in the file tells. The schedule may, if its `name` is at most a part of the day. */
function sittingOn(row: RecordRow, day: string, name: string, heading: string, facts: SheetFacts): Sitting | undefined {
  const part = /^[\s（]*(?:(?:星期|周).[\s）]*)?（?([上下]午|晚上|)）?$/u.exec(name)?.[1]
  const sitting = part === undefined ? null : scheduledSitting(row, day, part, facts.scheduledOn)
  if (sitting !== null) return sitting
  const category = asked(row, "meeting", KINDS, heading, day)
  return category && { meeting: name, category }
}

function recordOfListRow(row: RecordRow, facts: SheetFacts): Impersonal | undefined {
  const { category = "", ordinal = "", meeting = ordinal, approved, reason, askedOn, leave } = row.values
  const day = row.need("date")
  const mark = markOfRow(row, facts.legend)
  const period = row.values.period ?? day?.period ?? ""
  const isUnnamed = day && category + meeting === "" && !facts.title.category && facts.scheduledOn.has(day.date)
  const sitting = isUnnamed ? sittingOn(row, day.date, period, day.date + period, facts) : undefined
  const kind: RecordKind | undefined = isUnnamed
    ? sitting && { category: sitting.category, assumed: [] }
    : kindOfRow(row, category, meeting, facts)
  if (mark === null) row.note("standing", "attendance_standing_unclear", "error")
  if (!day || !mark || !kind) return undefined

  const leaveCell = leave ?? writtenIn(row, "leave")
  const leaveMark = yesOrNo(leaveCell) === null ? markOf(leaveCell, facts.legend) : undefined
  const onLeave = leave === undefined && yesOrNo(leaveCell) === null ? undefined : isTicked(leaveCell)
  if (onLeave === false && mark.standing === "leave" && leaveIn(leaveCell) !== false)
    return row.note("leave", "attendance_standing_unclear", "error")
  const asides = row.kept.filter(({ text }) => statedIn(text) !== "")
  const hints = [
    leaveIn(reason?.text ?? "") ?? (reason?.isOfLeave || undefined),
    askedOn && true,
    ...asides.map(leaveHintOf),
  ]
  const settled = settleLeave(mark, { decided: approved ?? (onLeave === false ? false : undefined), onLeave, hints })
  const own = meeting || (category && kind.assumed.length === 0 ? facts.title.meeting || category : "")
  const name = kind.assumed.includes("kindFromTitle") && isBareName(own) ? facts.title.meeting + own : own
  const remarks = asides.filter(({ heading }) => isRemarkHeading(heading)).map(({ text }) => text)
  const reasons = [mark.reason, leaveMark?.reason, reason?.text, ...remarks].filter(Boolean)
  const heading = row.section.uses.columns.find(({ use }) => use === "ordinal")?.heading
  if (heading && ordinal !== "" && ordinal !== meeting) row.kept = joinKept(row.kept, [{ heading, text: ordinal }])
  return {
    ...settled,
    date: day.date,
    meeting:
      sitting && sitting.meeting !== period
        ? sitting.meeting
        : period === ""
          ? name
          : `${name}（${period.slice(0, 10)}）`,
    category: kind.category,
    reason: [...new Set(reasons)].join(" "),
    askedOn: askedOn?.date ?? "",
    assumed: [...day.assumed, ...kind.assumed, ...settled.assumed],
    unused: [],
  }
}

/** The day of a grid's meeting that its heading does not tell. That of the schedule's meeting of its name is assumed, if there is only one. */
function askedDay(row: RecordRow, heading: string, { when, scheduled }: SheetFacts): string | undefined {
  const days = [...new Set(scheduled.get(plainMeetingName(heading))?.map(({ day }) => day))].sort()
  const options = [...days.map((day) => ({ id: day, label: { day } })), ...plainOptions(SKIP)]
  const doubt = { key: `day:${row.line.place.sheet}:${heading}`, code: "meeting_day", data: { heading }, lasting: [] }
  const answer = row.ask("date", { ...doubt, options, typed: true, ...(days.length === 1 && { assumed: days[0] }) })
  if (answer === undefined || answer === SKIP) return answer && leaveOutAsAnswered(row)
  if (days.includes(answer)) return answer
  const value = answer.slice(TYPED.length)
  return dayIn(value, "", when)?.date ?? row.note("date", "day_unreadable", "error", { value: value.slice(0, 40) })
}

/** The day of a grid's row, with the zero that its heading may have lost. Undefined without one, and while that is asked. */
function gridDay(row: RecordRow, { meeting: { figure } }: GridEntry): string | undefined {
  const day = row.values.date?.date
  const isMended = row.source.columns.some((_, at) => row.source.doubts.mended(row.line.place, at) !== undefined)
  if (day === undefined || figure === undefined || isMended) return day
  const meant = withLostZero(figure, { cell: figure, field: `date:${figure}`, ask: (doubt) => row.ask("date", doubt) })
  if (meant === undefined || meant === figure) return meant && day
  const whole = figure.length > 5 ? `${day.slice(0, 5)}10-01` : `${day.slice(0, 8)}${meant.slice(-2)}`
  row.show("date", [{ day: whole }])
  return whole
}

function recordOfGridRow(row: RecordRow, entry: GridEntry, facts: SheetFacts): Impersonal | undefined {
  const heading = entry.meeting.heading || (row.line.place.cell ?? "").replace(/\d/g, "")
  const { meeting = "" } = row.values
  const day = gridDay(row, entry)
  // While the year is open, the schedule cannot be consulted.
  const isDated = day !== undefined || row.isStopped
  const sitting = day && !entry.meeting.category ? sittingOn(row, day, meeting, heading, facts) : undefined
  const category = entry.meeting.category ?? (isDated ? sitting?.category : asked(row, "meeting", KINDS, heading))
  const date = category && (day ?? (row.isStopped ? undefined : askedDay(row, heading, facts)))
  const mark = date ? markIn(row, writtenIn(row, "standing"), facts.legend) : undefined
  if (mark === null) row.note("standing", "attendance_standing_unclear", "error")
  if (!category || !date || !mark) return undefined
  if (entry.reason !== "") row.show("reason", [entry.reason])
  const settled = settleLeave(mark, entry)
  const assumed = entry.meeting.assumed.filter(
    (code) => (row.values.date?.date ?? date) === entry.meeting.date || code.startsWith("kind"),
  )
  return {
    ...settled,
    date,
    meeting: sitting?.meeting ?? meeting,
    category,
    reason: `${mark.reason} ${entry.reason}`.trim(),
    askedOn: "",
    assumed: [...assumed, ...((entry.meeting.monthAndDate && row.values.date?.assumed) || []), ...settled.assumed],
    unused: entry.asides.filter((aside) => isRemarkHeading(aside.heading)).map(({ text }) => text),
  }
}

/** The records of a row, one for each name. None when it is stopped or left out. `entry`: what a grid says of it. */
export function recordsOfRow(row: RecordRow, entry: GridEntry | undefined, facts: SheetFacts): FileRecord[] {
  const names = row.need("name")
  if (names?.length === 0) row.note("name", "cell_needed", "error")
  const read = entry ? recordOfGridRow(row, entry, facts) : recordOfListRow(row, facts)
  if (!names || !read || row.isStopped || row.status) return []
  const { unit = "", group = "", sex = "", number = "" } = row.values
  const record = withAsides({ ...read, person: "", traits: { unit, group, sex, number } }, row.kept)
  const hasLeave = record.approved ? [{ word: "absenceRules.import.approved" }] : []
  const refused = record.standing === "leave" && !record.approved ? [{ word: "absenceRules.import.refused" }] : []
  row.show("standing", [{ word: `${STANDINGS.words}.${record.standing}` }, ...hasLeave, ...refused])
  row.show("category", [{ word: `${KINDS.words}.${record.category}` }])
  row.show("date", [knownDate(record) === record.date ? { day: record.date } : knownDate(record)])
  if (record.meeting !== row.values.meeting) row.show("meeting", [record.meeting])
  return names.map((person) => ({ ...record, person }))
}
