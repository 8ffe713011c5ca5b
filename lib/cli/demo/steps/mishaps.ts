import { incidentEntryInput, reportIncidentInput } from "@/lib/day/incidents/schema"
import { addIncidentEntry, reportIncident } from "@/lib/day/incidents/store/log"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { reportChange } from "@/lib/workflows/late-change/store/report"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { minutesAfter } from "../days"
import { must } from "../must"
import type { DemoOffice, Listed } from "../office"

const POWER_CUT_LOG = [
  { minutes: 2, kind: "handled", text: "已切换备用电源，照明和扩声恢复。" },
  { minutes: 4, kind: "reported", text: "已向大会秘书长报告。" },
  { minutes: 25, kind: "ended", text: "跳闸线路已修复，供电正常。", openTasks: "finish" },
  { minutes: 60, kind: "lesson", text: "今后会前一天对配电线路做满负荷测试。" },
]

/** A power cut, from its report to its lesson. The event must have the usual contingency plans. */
export async function powerCut({ organiser }: DemoOffice, eventId: string, now: Date): Promise<void> {
  const plan = await db().contingencyPlan.findFirstOrThrow({ where: { eventId, title: { contains: "停电" } } })
  const report = reportIncidentInput.parse({
    eventId,
    planId: plan.id,
    place: "大礼堂",
    text: "会场东侧照明和扩声断电。",
  })
  const { incidentId } = must("incident", await reportIncident(organiser, report, { now, locale: DEFAULT_LOCALE }))
  for (const { minutes, ...line } of POWER_CUT_LOG) {
    const entry = incidentEntryInput.parse({ eventId, incidentId, who: organiser.name, ...line })
    must(line.kind, await addIncidentEntry(organiser, entry, minutesAfter(now, minutes)))
  }
}

/** Somebody falls ill shortly before an event: a late change, checked and published. */
export async function lateLeave(
  { organiser, checker }: DemoOffice,
  eventId: string,
  who: Listed,
  now: Date,
): Promise<void> {
  const happened = { what: "leave", who: who.id, scope: "event", reason: "突发疾病", approvedBy: "大会秘书长" }
  const change = changeInput.parse({ eventId, happened })
  must("late change", await editPlan(reportChange)(organiser, change, now))
  const { versionId } = must("late change", await proposeVersion(organiser, eventId, "", now))
  must("late change", await confirmUrgent(checker, versionId, minutesAfter(now, 10)))
}
