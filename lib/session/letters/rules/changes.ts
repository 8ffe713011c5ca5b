import { clauses, enumerated, phrases } from "@/lib/kernel/listed"
import { officialSpan } from "@/lib/kernel/official/dates"
import type { Zone } from "@/lib/kernel/zoned"
import { type CalendarVersion, type EventLine, eventLines } from "@/lib/session/itineraries/rules/event-lines"
import { numbered } from "./draft"
import { typedLines } from "./small-meeting"

/** Old and new of every meeting that differs between two versions, or of one. */
export function changesBetween(before: CalendarVersion, after: CalendarVersion, meetingId: string | null, zone: Zone) {
  const old = new Map(
    eventLines([before])
      .filter(({ cancelled }) => !cancelled)
      .map((line) => [line.meetingId, line]),
  )
  const time = ({ startsAt, endsAt }: EventLine): string => officialSpan(new Date(startsAt), new Date(endsAt), zone)
  const agenda = ({ meetings }: CalendarVersion, id: string): string =>
    enumerated(meetings.find((meeting) => meeting.id === id)?.agenda.map(({ title }) => `“${title}”`) ?? [])
  const changed = eventLines([before, after])
    .filter((line) => meetingId === null || line.meetingId === meetingId)
    .flatMap((line) => {
      const id = line.meetingId
      const was = old.get(id)
      if (line.cancelled) return was ? { id, text: `原定于${time(was)}召开的${was.title}不再按期举行` } : []
      if (!was) return { id, text: `增开${line.title}，时间为${time(line)}，地点为${line.room || "待定"}` }
      const pairs = [
        ["名称", was.title, line.title],
        ["时间", time(was), time(line)],
        ["地点", was.room, line.room],
        ["议程", agenda(before, id), agenda(after, id)],
      ]
      const differences = pairs.flatMap(([what, from, to]) =>
        from === to ? [] : `${what}由${from || "待定"}改为${to || "待定"}`,
      )
      const requirements = line.note === was.note ? "" : clauses(typedLines(line.note), "zh-CN")
      const all = requirements ? [...differences, `有关要求改为：${requirements}`] : differences
      return all.length > 0 ? { id, text: `${was.title}的${phrases(all, "zh-CN")}` } : []
    })
  const people = [...before.meetings, ...after.meetings]
    .filter(({ id }) => changed.some((change) => change.id === id))
    .flatMap(({ attend, chair, speak, serve }) => [...attend, ...chair, ...speak, ...serve])
  return { changes: numbered(changed.map(({ text }) => text)), touched: [...new Set(people)] }
}
