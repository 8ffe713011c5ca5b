"use server"

import { refresh } from "next/cache"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { importUpload } from "@/lib/platform/upload"
import { answerProblemInput, reportProblemInput } from "@/lib/session/problems/schema"
import { answerProblem } from "@/lib/session/problems/store/answer"
import { reportProblem } from "@/lib/session/problems/store/report"
import { encodedTemplatePreview } from "@/lib/session/tasks/queries/template-import"
import {
  answerTaskInput,
  applyTemplateInput,
  areaLeadsInput,
  assignOwnerInput,
  createTaskInput,
  editTasksInput,
  finishTaskInput,
  handOverInput,
  KEY_TASK_KINDS,
  removeTemplateInput,
  taskInput,
  templateFileInput,
  templateInput,
  updateTaskInput,
} from "@/lib/session/tasks/schema"
import {
  applyKeyTasks,
  assignOwner,
  createTask,
  deleteTask,
  editTasks,
  handOverTasks,
  saveAreaLeads,
  updateTask,
} from "@/lib/session/tasks/store/plan"
import { sendTaskNow } from "@/lib/session/tasks/store/send-now"
import { applyTemplate, importTemplate, removeTemplate } from "@/lib/session/tasks/store/templates"
import { acceptOwnTasks, acceptTask, finishTask, ownTaskPage, reopenTask } from "@/lib/session/tasks/store/work"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const createTaskAction = formAction("task.create", createTaskInput, editPlan(createTask), () => refresh())
export const updateTaskAction = formAction("task.update", updateTaskInput, editPlan(updateTask), () => refresh())
export const assignOwnerAction = formAction("task.assign", assignOwnerInput, editPlan(assignOwner), () => refresh())
export const deleteTaskAction = formAction("task.delete", taskInput, editPlan(deleteTask), () => refresh())
export const reopenTaskAction = formAction("task.reopen", taskInput, reopenTask, () => refresh())
export const acceptTaskAction = formAction(
  "task.accept",
  answerTaskInput,
  (actor, input) => acceptTask(actor, input, clock.now()),
  () => refresh(),
)
export const finishTaskAction = formAction(
  "task.finish",
  finishTaskInput,
  (actor, input) => finishTask(actor, input, clock.now()),
  () => refresh(),
)

export const applyKeyTasksAction = formAction(
  "task.template",
  templateInput,
  async (actor, input) => {
    const t = await getTranslations("tasks")
    const titles = Object.fromEntries(KEY_TASK_KINDS.map((kind) => [kind, t(`kinds.${kind}`)]))
    return editPlan(applyKeyTasks)(actor, { ...input, titles })
  },
  () => refresh(),
)

export const editTasksAction = timedAction("task.edit", editTasksInput, editPlan(editTasks), refresh)
export const sendTaskNowAction = timedAction("task.send", taskInput, sendTaskNow, refresh)
export const handOverAction = timedAction("task.hand_over", handOverInput, editPlan(handOverTasks), refresh)
export const areaLeadsAction = timedAction("task.leads", areaLeadsInput, editPlan(saveAreaLeads), refresh)
export const applyTemplateAction = timedAction(
  "task.apply_template",
  applyTemplateInput,
  editPlan(applyTemplate),
  refresh,
)
export const removeTemplateAction = timedAction("template.delete", removeTemplateInput, removeTemplate, refresh)
export const previewTemplateAction = formAction("template.preview", templateFileInput, (actor, input) =>
  importUpload(input.file, (file) => encodedTemplatePreview(actor, { ...input, file })),
)
export const importTemplateAction = formAction(
  "template.import",
  templateFileInput.extend({ digest: z.string().length(64) }),
  (actor, input) => importUpload(input.file, (file) => importTemplate(actor, { ...input, file })),
)
export const acceptOwnTasksAction = timedAction("task.accept_own", templateInput, acceptOwnTasks, refresh)
export const reportProblemAction = timedAction("problem.report", reportProblemInput, reportProblem, refresh)
export const answerProblemAction = timedAction("problem.answer", answerProblemInput, editPlan(answerProblem), refresh)
export const ownTaskPageAction = timedAction("task.own_page", templateInput, ownTaskPage)
