"use client"

import { useTranslations } from "next-intl"
import { Button } from "@/components/ui/button"
import { TaskWords } from "./task-parts"
import type { TaskViewProps } from "./task-table"

/** The tasks of cancelled meetings, folded away above the others. Nothing when there are none. */
export function CalledOff({ scene: { calledOff, editable }, onEdit }: Omit<TaskViewProps, "shown">) {
  const t = useTranslations("tasks")
  if (calledOff.length === 0) return null
  return (
    <details className="border-line-2 border-b px-4 py-2">
      <summary className="min-h-7 text-blue">{t("calledOff.title", { count: calledOff.length })}</summary>
      <p className="my-1 text-[14px] text-ink-2">{t("calledOff.lead")}</p>
      <ul className="m-0 list-none p-0">
        {calledOff.map((task) => (
          <li key={task.id} className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-t py-2">
            <TaskWords task={task} />
            <span className="text-[14px] text-ink-2">{task.ownerName || t("noOwner")}</span>
            {editable ? (
              <Button
                size="sm"
                tone="quiet"
                onClick={() => onEdit(task)}
                aria-label={t("editOf", { title: task.title })}
              >
                {t("edit")}
              </Button>
            ) : null}
          </li>
        ))}
      </ul>
    </details>
  )
}
