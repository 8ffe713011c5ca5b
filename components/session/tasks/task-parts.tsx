"use client"

import { useLocale, useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { classNames } from "@/components/ui/class-names"
import { TextAreaField, TextField } from "@/components/ui/field"
import { useList } from "@/components/ui/use-list"
import { midnightOf, type Zone } from "@/lib/kernel/zoned"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { dueText, isUnaccepted, latestAssignment, statusKey } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { PICTURE_TYPES } from "@/lib/session/tasks/schema/choices"
import { useTaskNote } from "./task-notes"
import type { WorkActions } from "./types"
import { UntoldNote } from "./untold-note"

/** The state of a task in one word; what has lapsed goes first. */
export function TaskBadge({ task, zone, now }: { task: TaskDto; zone: Zone; now: Date }) {
  const t = useTranslations("tasks")
  if (isOverdue(task, now))
    return (
      <Badge tone="seal" mark>
        {t("overdue")}
      </Badge>
    )
  if (task.isMoot) return <Badge>{t("notNeeded")}</Badge>
  if (isUnaccepted(task, midnightOf(now, zone)))
    return (
      <Badge tone="amber" mark>
        {t("unaccepted")}
      </Badge>
    )
  return (
    <Badge mark tone={task.status === "DONE" ? "pine" : task.status === "ACCEPTED" ? "blue" : "neutral"}>
      {t(statusKey(task))}
    </Badge>
  )
}

/** What a task is, who else is on it, and what came of it. */
export function TaskWords({ task }: { task: TaskDto }) {
  const t = useTranslations("tasks")
  const list = useList()
  const { note } = useTaskNote(task.id)
  const { backupName, helpers, status } = task
  const about = [
    task.meetingTitle,
    task.standard,
    backupName && t("backupIs", { name: backupName }),
    helpers.length > 0 && t("helpersAre", { names: list(helpers.map(({ name }) => name)) }),
  ]
  return (
    <div className="min-w-0 flex-1 basis-40">
      <div className={classNames("font-medium", status === "DONE" && "text-ink-2")}>
        {task.title}{" "}
        {task.priority === 1 ? <span className="font-normal text-[13px] text-seal">{t("priorities.1")}</span> : null}
      </div>
      <div className="text-[13px] text-ink-2">{about.filter(Boolean).join(" · ")}</div>
      {status === "DONE" ? (
        <div className="text-[13px] text-pine">
          {t("resultIs", { result: task.result || "✓" })} {task.doneBy}
        </div>
      ) : null}
      {note}
      {task.files.map(({ id, name }) => (
        <a
          key={id}
          href={`/api/events/${task.eventId}/files/${id}`}
          target="_blank"
          rel="noopener"
          className="mr-2 inline-block min-h-7 break-all text-[13px] text-blue underline"
        >
          {name}
        </a>
      ))}
    </div>
  )
}

/** The next steps of a task. An item that only wants a tick is finished with one press. */
export function TaskSteps({ task, actions }: { task: TaskDto; actions: WorkActions }) {
  const t = useTranslations("tasks")
  const { status, proof, title } = task
  const { step, isOwn } = useTaskNote(task.id)
  const input = { eventId: task.eventId, taskId: task.id, given: latestAssignment([task]) }
  const button = { size: "sm", about: title } as const
  if (!task.ownerId) return null
  if (status === "DONE")
    return <ActionButton {...button} label={t("reopen")} done={t("reopened")} action={actions.reopen} input={input} />
  return (
    <>
      {status === "OPEN" ? (
        <ActionButton
          {...button}
          tone="quiet"
          label={t(isOwn ? "mine.gotIt" : "accept")}
          done={t("accepted")}
          action={actions.accept}
          input={input}
        />
      ) : null}
      {proof === "tick" ? (
        <ActionButton
          {...button}
          label={t("finish")}
          done={t("finished")}
          action={actions.finish}
          input={{ ...input, result: "" }}
        />
      ) : (
        <FormDialog
          {...button}
          label={t("finish")}
          lead={task.standard}
          submit={t("finish")}
          done={t("finished")}
          action={actions.finish}
          fixed={input}
        >
          <TextAreaField
            name="result"
            label={t("result")}
            hint={t(proof === "number" ? "numberHint" : "resultHint")}
            required={proof !== "photo"}
            maxLength={2000}
          />
          <TextField
            name="file"
            type="file"
            label={t(proof === "photo" ? "proofs.photo" : "attachment")}
            accept={proof === "photo" ? PICTURE_TYPES : undefined}
            required={proof === "photo"}
          />
        </FormDialog>
      )}
      {step}
    </>
  )
}

/** Tasks to work on, with their owners and next steps. */
export function WorkList({
  tasks,
  zone,
  now,
  actions,
}: {
  tasks: readonly TaskDto[]
  zone: Zone
  now: Date
  actions: WorkActions
}) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  return (
    <ul className="m-0 list-none p-0">
      {tasks.map((task) => (
        <li
          key={task.id}
          className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2 last:border-b-0"
        >
          <TaskWords task={task} />
          <div className="flex max-w-full items-center gap-x-3">
            <span className="w-24 break-words text-sm">{task.ownerName || t("noOwner")}</span>
            <span className="flex w-32 flex-col items-start text-ink-2 text-sm">
              {dueText(task, zone, locale) || t("noDue")}
              <TaskBadge task={task} zone={zone} now={now} />
            </span>
            <span className="no-print flex min-w-16 flex-wrap justify-end gap-1.5">
              <TaskSteps task={task} actions={actions} />
            </span>
          </div>
          <UntoldNote task={task} />
        </li>
      ))}
    </ul>
  )
}
