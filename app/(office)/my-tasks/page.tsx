import { getTranslations } from "next-intl/server"
import { paperAddress } from "@/components/session/documents/paper-address"
import { ProblemNotes } from "@/components/session/problems/problem-notes"
import { PrintButton } from "@/components/session/tasks/print-button"
import { WorkList } from "@/components/session/tasks/task-parts"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Provisional } from "@/components/ui/provisional"
import { mayManageAccounts } from "@/lib/core/accounts/policy"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { loadAnswersToUser } from "@/lib/session/problems/queries/problems"
import { isAboutLostWork } from "@/lib/session/problems/rules"
import { myTasks } from "@/lib/session/tasks/queries/tasks"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import type { TaskDto } from "@/lib/session/tasks/schema"
import {
  acceptOwnTasksAction,
  acceptTaskAction,
  finishTaskAction,
  reopenTaskAction,
} from "../events/[eventId]/tasks/actions"
import { OwnNotes } from "./own-notes"
import { OwnPageButton } from "./own-page-button"

export async function generateMetadata() {
  return { title: (await getTranslations("tasks"))("mine.title") }
}

export default async function MyTasksPage() {
  const actor = await requireActor()
  const now = clock.now()
  const [found, answers, t, problemWords] = await Promise.all([
    myTasks(actor),
    loadAnswersToUser(actor, now),
    getTranslations("tasks"),
    getTranslations("problems"),
  ])
  const mayLink = !found.linked && mayManageAccounts(actor)
  const open = found.tasks.filter((task) => task.status !== "DONE")
  return (
    <>
      <PageHead
        title={t("mine.title")}
        lead={t("mine.lead", {
          name: actor.name,
          open: open.length,
          overdue: open.filter((task) => isOverdue(task, now)).length,
        })}
        actions={found.tasks.length > 0 ? <PrintButton label={t("mine.print")} /> : null}
      />
      <ProblemNotes problems={answers.filter((problem) => isAboutLostWork(problem, now))} t={problemWords} />
      {found.events.map(({ eventId, participationId, shortTitle, zone, tasks, provisionalYears, seesEvent }) => {
        const waiting = tasks.filter(({ ownerId, status }) => ownerId === participationId && status === "OPEN").length
        const rank = ({ ownerId, status }: TaskDto) => (status === "DONE" ? 2 : Number(ownerId !== participationId))
        const buttons = (
          <>
            {waiting > 0 ? (
              <ActionButton
                size="sm"
                tone="primary"
                label={t("mine.acceptAll", { count: waiting })}
                done={t("accepted")}
                action={acceptOwnTasksAction}
                input={{ eventId }}
              />
            ) : null}
            {seesEvent ? (
              <>
                <FileLink size="sm" href={paperAddress(eventId, "tasks", { paper: "notebook", of: participationId })}>
                  {t("paper.notebook")}
                </FileLink>
                <OwnPageButton eventId={eventId} />
              </>
            ) : null}
          </>
        )
        return (
          <Panel key={eventId} title={t("mine.tasks")} aside={shortTitle} actions={buttons} className="mb-4">
            <Provisional years={provisionalYears} className="px-4 py-2 text-sm" />
            <OwnNotes {...{ eventId, participationId, zone, tasks }}>
              <WorkList
                tasks={tasks.toSorted((a, b) => rank(a) - rank(b))}
                zone={zone}
                now={now}
                actions={{ accept: acceptTaskAction, finish: finishTaskAction, reopen: reopenTaskAction }}
              />
            </OwnNotes>
          </Panel>
        )
      })}
      {found.events.length === 0 ? (
        <Panel title={t("mine.tasks")}>
          <EmptyState
            title={found.linked ? t("mine.none") : t("mine.unlinked")}
            action={mayLink ? <LinkButton href="/admin/accounts">{t("mine.linkAccount")}</LinkButton> : undefined}
          >
            {found.linked ? null : t(mayLink ? "mine.linkHint" : "mine.unlinkedBody")}
          </EmptyState>
        </Panel>
      ) : null}
    </>
  )
}
