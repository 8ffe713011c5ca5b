import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { AnswerForm } from "@/components/session/problems/answer-form"
import { Badge } from "@/components/ui/badge"
import { Panel } from "@/components/ui/panel"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { loadProblemDesk } from "@/lib/session/problems/queries/desk"
import { workLabel } from "@/lib/session/problems/rules"
import { answerProblemAction } from "./actions"

/** The problems that wait, and whether answers have been read, for those who plan the event's tasks. Without any it shows nothing. */
export async function OpenProblems({ eventId, of }: { eventId: string; of: "tasks" | "shifts" }): Promise<ReactNode> {
  const desk = await loadProblemDesk(await requireActor(), eventId, of, clock.now())
  if (!desk || desk.problems.length + desk.answered.length === 0) return null
  const [t, locale] = await Promise.all([getTranslations("problems"), getLocale()])
  const { zone } = desk.event
  const unread = desk.answered.filter(({ answerReadAt }) => answerReadAt === null).length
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
      {desk.answered.length > 0 ? (
        <details open={unread > 0} className="border-line-2 border-t px-4 py-2 text-sm first:border-t-0">
          <summary className="min-h-7 cursor-pointer">
            {t("answeredCount", { count: desk.answered.length, unread })}
          </summary>
          {desk.answered.map((problem) => (
            <p key={problem.id} className="my-2 break-words">
              <span className="font-medium">
                {problem.name} · {workLabel(problem, zone, locale)}
              </span>{" "}
              <Badge tone={problem.answerReadAt ? "pine" : "amber"} mark>
                {t(problem.answerReadAt ? "read" : "unread")}
              </Badge>
              <span className="block text-ink-2">{problem.text}</span>
              {problem.answer ? t("answerIs", { name: problem.answeredBy, answer: problem.answer }) : t("handedOn")}
            </p>
          ))}
        </details>
      ) : null}
    </Panel>
  )
}
