"use server"

import { refresh } from "next/cache"
import { getTranslations } from "next-intl/server"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import {
  applyTemplateAsk,
  areaLeadsAsk,
  assignOwnerAsk,
  createTaskAsk,
  editTasksAsk,
  finishTaskAsk,
  handOverAsk,
  KEY_TASK_KINDS,
  saveTemplateAsk,
  taskAsk,
  templateAsk,
  updateTaskAsk,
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
import { applyTemplate, saveTemplate } from "@/lib/session/tasks/store/templates"
import { acceptOwnTasks, acceptTask, finishTask, ownTaskPage, reopenTask } from "@/lib/session/tasks/store/work"

export const createTaskAction = formAction("task.create", createTaskAsk, createTask, () => refresh())
export const updateTaskAction = formAction("task.update", updateTaskAsk, updateTask, () => refresh())
export const assignOwnerAction = formAction("task.assign", assignOwnerAsk, assignOwner, () => refresh())
export const deleteTaskAction = formAction("task.delete", taskAsk, deleteTask, () => refresh())
export const reopenTaskAction = formAction("task.reopen", taskAsk, reopenTask, () => refresh())
export const acceptTaskAction = formAction(
  "task.accept",
  taskAsk,
  (actor, ask) => acceptTask(actor, ask, clock.now()),
  () => refresh(),
)
export const finishTaskAction = formAction(
  "task.finish",
  finishTaskAsk,
  (actor, ask) => finishTask(actor, ask, clock.now()),
  () => refresh(),
)

export const applyKeyTasksAction = formAction(
  "task.template",
  templateAsk,
  async (actor, ask) => {
    const t = await getTranslations("tasks")
    const titles = Object.fromEntries(KEY_TASK_KINDS.map((kind) => [kind, t(`kinds.${kind}`)]))
    return applyKeyTasks(actor, { ...ask, titles })
  },
  () => refresh(),
)

export const editTasksAction = timedAction("task.edit", editTasksAsk, editTasks, refresh)
export const handOverAction = timedAction("task.hand_over", handOverAsk, handOverTasks, refresh)
export const areaLeadsAction = timedAction("task.leads", areaLeadsAsk, saveAreaLeads, refresh)
export const applyTemplateAction = timedAction("task.apply_template", applyTemplateAsk, applyTemplate, refresh)
export const saveTemplateAction = timedAction("template.import", saveTemplateAsk, saveTemplate, refresh)
export const acceptOwnTasksAction = timedAction("task.accept_own", templateAsk, acceptOwnTasks, refresh)
export const ownTaskPageAction = timedAction("task.own_page", templateAsk, ownTaskPage)
