import { addEntriesInput, reportEntryInput } from "@/lib/deputies/deputy-record/schema/inputs"
import { addEntries } from "@/lib/deputies/deputy-record/store/entries"
import { askCorrection, reportEntry } from "@/lib/deputies/deputy-record/store/own"
import { savePoints } from "@/lib/deputies/deputy-record/store/points"
import { dayAfter } from "@/lib/kernel/when/days"
import { must } from "../must"
import { bodyIdOf, type DemoOffice, listedIn } from "../office"

const POINTS = {
  meeting: { each: 2, most: 20 },
  absent: { each: -3 },
  inspection: { each: 3, most: 15 },
  suggestion: { each: 5, most: 20 },
  cosigned: { each: 1, most: 5 },
  training: { each: 4, most: 12 },
  voters: { each: 2, most: 20 },
  report: { each: 8, most: 8 },
}

/** What the office has entered this year, a table of points, and an entry and a request of a deputy that wait. */
export async function deputyRecords({ organiser, clerk, session, today, now }: DemoOffice): Promise<void> {
  const bodyId = await bodyIdOf("congress")
  const deputies = await listedIn(session.eventId, "DEPUTY")
  const year = Number(today.slice(0, 4))
  const daysAgo = (days: number): string =>
    dayAfter(today, -days).startsWith(String(year)) ? dayAfter(today, -days) : `${year}-01-01`
  const activities = [
    ["training", 150, "新修改的代表法专题培训", 1],
    ["voters", 90, "代表联络站接待群众", 2],
    ["group", 60, "代表小组调研农村供水", 3],
    ["report", 20, "向原选区选民报告履职情况", 5],
  ] as const
  for (const [kind, days, title, every] of activities) {
    const personIds = deputies.filter((_, at) => at % every === 0).map(({ personId }) => personId)
    must(
      title,
      await addEntries(clerk, addEntriesInput.parse({ bodyId, personIds, kind, day: daysAgo(days), title }), now),
    )
  }
  must("points", await savePoints(organiser, { bodyId, fromYear: year, points: POINTS }))

  const { id: participationId, personId, name } = must("deputy", deputies[30])
  const deputy = { kind: "delegate", participationId, eventId: session.eventId, personId, name } as const
  const entry = { kind: "voters", day: daysAgo(3), title: "走访选民，了解老旧小区停车问题" }
  must("entry", await reportEntry(deputy, reportEntryInput.parse(entry), now))
  must("request", await askCorrection(deputy, { year, about: "", text: "本人参加的预算审查培训未记入，请补记。" }, now))
}
