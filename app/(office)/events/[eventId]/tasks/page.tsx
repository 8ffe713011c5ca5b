import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { paperAddress } from "@/components/session/documents/paper-address"
import { TaskDesk } from "@/components/session/tasks/task-desk"
import { TaskNotes } from "@/components/session/tasks/task-notes"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Provisional } from "@/components/ui/provisional"
import { mayReadFindings, mayRunEvent } from "@/lib/core/events/policy"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { provisionalYearsOf } from "@/lib/core/events/rules/lead-time"
import { undoableFor } from "@/lib/core/undo-steps/queries/undoable"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { tasksFor } from "@/lib/session/tasks/queries/tasks"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { unwaiveFindingAction, waiveFindingAction } from "../actions"
import { BackgroundFindings } from "../background-findings"
import { undoOrRedoAction } from "../history/actions"
import {
  acceptTaskAction,
  applyKeyTasksAction,
  assignOwnerAction,
  createTaskAction,
  deleteTaskAction,
  editTasksAction,
  finishTaskAction,
  handOverAction,
  reopenTaskAction,
  updateTaskAction,
} from "./actions"
import { loadDeskNotes } from "./desk-notes"
import { OpenProblems } from "./open-problems"
import { UntoldOwners } from "./untold-owners"

export async function generateMetadata() {
  return { title: (await getTranslations("tasks"))("title") }
}

const ACTIONS = {
  create: createTaskAction,
  update: updateTaskAction,
  assign: assignOwnerAction,
  edit: editTasksAction,
  handOver: handOverAction,
  remove: deleteTaskAction,
  accept: acceptTaskAction,
  finish: finishTaskAction,
  reopen: reopenTaskAction,
  applyKeyTasks: applyKeyTasksAction,
  turn: undoOrRedoAction,
}

export default async function TasksPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const { event, membership, ...pageData } = (await tasksFor(actor, eventId)) ?? notFound()
  const t = await getTranslations("tasks")
  const now = clock.now()
  const editable = mayPlanTasks(actor, membership)
  const open = pageData.tasks.filter((task) => task.status !== "DONE")
  const [leadGround, undoable, notes] = await Promise.all([
    leadContextOf(event),
    editable ? undoableFor(actor, { eventId, area: "tasks" }) : null,
    loadDeskNotes(event, open, now),
  ])
  const links = (
    <>
      {pageData.tasks.length > 0 ? (
        <>
          {(["breakdown", "assignment", "notebook"] as const).map((paper) => (
            <FileLink key={paper} href={paperAddress(eventId, "tasks", { paper })}>
              {t(`paper.${paper}`)}
            </FileLink>
          ))}
          <FileLink href={paperAddress(eventId, "tasks", { paper: "breakdown", format: "xlsx" })}>Excel</FileLink>
        </>
      ) : null}
      {editable ? <LinkButton href={`/events/${eventId}/tasks/templates`}>{t("template.title")}</LinkButton> : null}
    </>
  )
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead", {
          open: open.length,
          overdue: open.filter((task) => isOverdue(task, now)).length,
          unowned: open.filter((task) => !task.ownerId).length,
        })}
      />
      <Provisional years={provisionalYearsOf(open, leadGround)} className="mb-2 text-sm" />
      <OpenProblems eventId={eventId} of="tasks" />
      <UntoldOwners eventId={eventId} maySend={editable}>
        <TaskNotes notes={notes}>
          <TaskDesk
            links={links}
            scene={{
              ...pageData,
              assembly: assemblyOf(event),
              eventId,
              zone: event.zone,
              leadGround,
              now,
              editable,
              actions: ACTIONS,
            }}
            undoable={undoable}
          />
        </TaskNotes>
      </UntoldOwners>
      {mayReadFindings(actor) ? (
        <BackgroundFindings
          page="tasks"
          event={{ id: eventId, zone: event.zone }}
          drawing={crypto.randomUUID()}
          waiving={mayRunEvent(actor, membership) ? { waive: waiveFindingAction, unwaive: unwaiveFindingAction } : null}
        />
      ) : null}
    </>
  )
}
