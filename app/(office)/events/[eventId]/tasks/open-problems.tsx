import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { AnswerForm } from "@/components/session/problems/answer-form"
import { Panel } from "@/components/ui/panel"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { loadProblemDesk } from "@/lib/session/problems/queries/desk"
import { workLabel } from "@/lib/session/problems/rules"
import { answerProblemAction } from "./actions"

/** The problems that wait for an answer, for those who plan the event's tasks. Without any it shows nothing. */
export async function OpenProblems({ eventId, of }: { eventId: string; of: "tasks" | "shifts" }): Promise<ReactNode> {
  const desk = await loadProblemDesk(await requireActor(), eventId, of, clock.now())
  if (!desk || desk.problems.length === 0) return null
  const [t, locale] = await Promise.all([getTranslations("problems"), getLocale()])
  const { zone } = desk.event
  return (
    <Panel title={t("title")} className="no-print mb-4">
      <ul className="m-0 list-none p-0">
        {desk.problems.map((problem) => (
          <li key={problem.id} className="break-words border-line-2 border-b px-4 py-3 last:border-b-0">
            <h3 className="m-0 font-medium text-base">
              {t("reported", { name: problem.name, work: workLabel(problem, zone, locale) })}
            </h3>
            <p className="my-2 rounded-md bg-amber-soft px-3 py-2">
              {problem.text} <span className="text-ink-2 text-sm">{dayAndTime(problem.reportedAt, zone, locale)}</span>
            </p>
            <AnswerForm
              problem={pick(problem, ["id", "eventId", "participationId", "name", "shiftId"])}
              free={problem.free}
              action={answerProblemAction}
            />
          </li>
        ))}
      </ul>
    </Panel>
  )
}
