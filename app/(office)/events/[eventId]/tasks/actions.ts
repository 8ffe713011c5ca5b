"use server"

import { refresh } from "next/cache"
import { getTranslations } from "next-intl/server"
import { formAction, timedAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import {
  applyTemplateInput,
  areaLeadsInput,
  assignOwnerInput,
  createTaskInput,
  editTasksInput,
  finishTaskInput,
  handOverInput,
  KEY_TASK_KINDS,
  saveTemplateInput,
  taskInput,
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
import { applyTemplate, saveTemplate } from "@/lib/session/tasks/store/templates"
import { acceptOwnTasks, acceptTask, finishTask, ownTaskPage, reopenTask } from "@/lib/session/tasks/store/work"

export const createTaskAction = formAction("task.create", createTaskInput, createTask, () => refresh())
export const updateTaskAction = formAction("task.update", updateTaskInput, updateTask, () => refresh())
export const assignOwnerAction = formAction("task.assign", assignOwnerInput, assignOwner, () => refresh())
export const deleteTaskAction = formAction("task.delete", taskInput, deleteTask, () => refresh())
export const reopenTaskAction = formAction("task.reopen", taskInput, reopenTask, () => refresh())
export const acceptTaskAction = formAction(
  "task.accept",
  taskInput,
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
    return applyKeyTasks(actor, { ...input, titles })
  },
  () => refresh(),
)

export const editTasksAction = timedAction("task.edit", editTasksInput, editTasks, refresh)
export const handOverAction = timedAction("task.hand_over", handOverInput, handOverTasks, refresh)
export const areaLeadsAction = timedAction("task.leads", areaLeadsInput, saveAreaLeads, refresh)
export const applyTemplateAction = timedAction("task.apply_template", applyTemplateInput, applyTemplate, refresh)
export const saveTemplateAction = timedAction("template.import", saveTemplateInput, saveTemplate, refresh)
export const acceptOwnTasksAction = timedAction("task.accept_own", templateInput, acceptOwnTasks, refresh)
export const ownTaskPageAction = timedAction("task.own_page", templateInput, ownTaskPage)
