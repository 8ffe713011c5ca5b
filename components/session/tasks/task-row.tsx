"use client"

import { useLocale, useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { useAction } from "@/components/ui/use-action"
import { dueText } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"
import { OwnerPicker } from "./owner-picker"
import { TaskBadge, TaskSteps, TaskWords } from "./task-parts"
import type { TaskScene } from "./types"
import { UntoldNote } from "./untold-note"

type Props = { task: TaskDto; scene: TaskScene; chosen: boolean; onToggle: () => void; onEdit: () => void }

/** One line of the table of tasks. */
export function TaskRow({ task, scene: { zone, now, editable, staff, actions }, chosen, onToggle, onEdit }: Props) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const assign = useAction(actions.assign, { done: t("assigned") })
  return (
    <li className="flex flex-wrap items-center gap-x-3 gap-y-2 border-line-2 border-b px-4 py-2">
      {editable ? (
        <input
          type="checkbox"
          checked={chosen}
          onChange={onToggle}
          aria-label={t("choose", { title: task.title })}
          className="h-5 w-5 accent-seal"
        />
      ) : null}
      <TaskWords task={task} />
      <div className="w-40">
        {task.status !== "DONE" && editable ? (
          <OwnerPicker
            eventId={task.eventId}
            label={t("ownerOf", { title: task.title })}
            hideLabel
            showsNamesOnly
            empty={t("noOwner")}
            from={staff}
            value={[task.ownerId]}
            onChange={([owner]) => assign.run({ eventId: task.eventId, taskIds: [task.id], ownerId: owner?.id ?? "" })}
          />
        ) : (
          task.ownerName || <span className="text-seal">● {t("noOwner")}</span>
        )}
      </div>
      <div className={classNames("w-36 text-[14px]", task.dueAt ? "text-ink-2" : "text-amber")}>
        {dueText(task, zone, locale) || t("noDue")}
      </div>
      <div className="min-w-32">
        <TaskBadge task={task} zone={zone} now={now} />
      </div>
      <div className="flex min-w-52 justify-end gap-1.5">
        <TaskSteps task={task} actions={actions} />
        {editable ? (
          <Button size="sm" tone="quiet" onClick={onEdit} aria-label={t("editOf", { title: task.title })}>
            {t("edit")}
          </Button>
        ) : null}
      </div>
      <UntoldNote task={task} />
    </li>
  )
}
