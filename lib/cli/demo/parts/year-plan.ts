import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { archiveRules } from "@/lib/workflows/archive/schema"
import { saveArchiveRules } from "@/lib/workflows/archive/store/archive"
import { decideLesson } from "@/lib/workflows/lessons/store/decide"
import { standingOfYear } from "@/lib/workflows/year/queries/lines"
import { proposalsOf } from "@/lib/workflows/year/queries/proposal"
import { dayIn, periodOfLine, yearOfDay } from "@/lib/workflows/year/rules/periods"
import { lineInput } from "@/lib/workflows/year/schema"
import { saveLine, tickLine } from "@/lib/workflows/year/store/lines"
import { adoptProposal, savePlan } from "@/lib/workflows/year/store/plan"
import { must } from "../must"
import type { DemoOffice } from "../office"

const INTRO = "围绕全县中心工作依法履职，加强对经济运行和民生实事的监督，密切同代表和群众的联系，提高会议质量。"

/** Each point with its unit, and its lines as title, span and month. */
const POINTS = [
  [
    "加强民生领域监督",
    "教科文卫工委",
    [
      ["义务教育法执法检查", "quarter", 4],
      ["养老服务专题调研", "month", 9],
      ["民生实事项目年终视察", "month", 12],
    ],
  ],
  [
    "提高代表履职能力",
    "代表工委",
    [
      ["举办代表履职培训班", "month", 5],
      ["组织代表向选民述职", "quarter", 10],
    ],
  ],
] as const

/** This year's plan, with what is past ticked off, and a lesson that last year's session has left. That session is still to be archived. */
export async function yearPlan({ organiser, today, now }: DemoOffice): Promise<void> {
  const year = yearOfDay(today)
  const when = { now, locale: DEFAULT_LOCALE }
  const origins = (await proposalsOf(organiser, year, when)).proposals.map(({ origin }) => origin)
  must("proposal", await adoptProposal(organiser, { year, origins }, when))
  must(
    "plan",
    await savePlan(organiser, {
      year,
      revision: 0,
      intro: INTRO,
      adoptedOn: [today, dayIn(year, 2, 20)].sort()[0] ?? "",
    }),
  )
  for (const [point, unit, lines] of POINTS) {
    const parentId = newId()
    const write = async (fields: object) =>
      must(point, await saveLine(organiser, lineInput.parse({ year, kind: "work", unit, ...fields }), now))
    await write({ lineId: parentId, title: point, span: "year", day: dayIn(year) })
    for (const [title, span, month] of lines)
      await write({ lineId: newId(), parentId, title, span, day: dayIn(year, month) })
  }
  const past = (await standingOfYear(organiser, year, now)).filter(({ state }) => state === "overdue")
  // The latest stays overdue.
  for (const line of past.sort((a, b) => a.day.localeCompare(b.day)).slice(0, -1))
    must("tick", await tickLine(organiser, { lineId: line.id, doneOn: periodOfLine(line).until, result: "" }, now))

  must("archive numbers", await saveArchiveRules(organiser, archiveRules.parse({ fonds: "0002" })))
  const { id: key, eventId } = await db().incident.findFirstOrThrow({ where: { event: { kind: "event" } } })
  const lesson = { text: "试运行会场备用电源", area: "equipment", form: "check", leadDays: 2 } as const
  must("lesson", await decideLesson(organiser, { eventId, source: "incident", key, ...lesson }, when))
}
