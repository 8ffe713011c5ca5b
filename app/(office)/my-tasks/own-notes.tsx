import type { ReactNode } from "react"
import { ProblemNotes } from "@/components/session/problems/problem-notes"
import { CardMoves } from "@/components/session/tasks/card-moves"
import { type TaskNote, TaskNotes } from "@/components/session/tasks/task-notes"
import { FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import type { Zone } from "@/lib/kernel/zoned"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { loadOwnProblems } from "@/lib/session/problems/queries/problems"
import { takesProblems } from "@/lib/session/problems/rules"
import { PROBLEM_LIMITS } from "@/lib/session/problems/schema"
import { loadCardLists } from "@/lib/session/tasks/queries/card-list"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { reportProblemAction } from "../events/[eventId]/tasks/actions"

type Props = { eventId: string; participationId: string; zone: Zone; tasks: readonly TaskDto[]; children: ReactNode }

/** Gives the user's unfinished tasks in the list inside it their cards, their problems, and the button that reports one. */
export async function OwnNotes({ eventId, participationId, zone, tasks, children }: Props): Promise<ReactNode> {
  const [problems, cards, locale] = await Promise.all([
    loadOwnProblems(participationId),
    loadCardLists(eventId, tasks),
    currentLocale(),
  ])
  const t = wordsFor(locale, "problems")
  const words = { locale, t: wordsFor(locale, "tasks"), changes: wordsFor(locale, "changes") }
  const noteOf = ({ id: taskId, title, ownerId }: TaskDto): TaskNote => ({
    isOwn: ownerId === participationId,
    note: (
      <>
        <CardMoves list={cards.get(taskId)} zone={zone} {...words} />
        <ProblemNotes problems={problems.filter((problem) => problem.taskId === taskId)} t={t} />
      </>
    ),
    step: takesProblems(eventId) ? (
      <FormDialog
        size="sm"
        tone="quiet"
        label={t("report")}
        about={title}
        submit={t("send")}
        done={t("sent")}
        action={reportProblemAction}
        fixed={{ eventId, taskId }}
      >
        <TextField
          name="text"
          label={t("text")}
          hint={t("limit", PROBLEM_LIMITS)}
          required
          maxLength={PROBLEM_LIMITS.text}
        />
      </FormDialog>
    ) : null,
  })
  const open = tasks.filter(({ status }) => status !== "DONE")
  return <TaskNotes notes={Object.fromEntries(open.map((task) => [task.id, noteOf(task)]))}>{children}</TaskNotes>
}
