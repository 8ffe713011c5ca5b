import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { UntoldNote } from "@/components/session/tasks/untold-note"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { TitleText } from "@/components/ui/title-text"
import type { Locale } from "@/lib/kernel/locale"
import type { Zone } from "@/lib/kernel/zoned"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { dueText } from "@/lib/session/tasks/rules/task"
import type { TaskDto } from "@/lib/session/tasks/schema"

/** Tasks that are overdue or due next. */
export function DuePanel({
  base,
  zone,
  tasks,
  now,
  children,
}: {
  /** The path of the event. */
  base: string
  zone: Zone
  tasks: readonly TaskDto[]
  now: Date
  children: ReactNode
}) {
  const t = useTranslations("overview")
  const words = useTranslations("tasks")
  const locale = useLocale() as Locale
  const dueOf = (task: TaskDto): string => dueText(task, zone, locale)
  return (
    <Panel
      title={t("due")}
      actions={
        <Link href={`${base}/tasks`} className="text-[14px] text-blue">
          {t("look")}
        </Link>
      }
    >
      {children}
      <ul className="m-0 list-none p-0 text-[14px]">
        {tasks.map((task) => (
          <li
            key={task.id}
            className="flex flex-wrap items-baseline gap-x-3 border-line-2 border-b px-4 py-2 last:border-b-0"
          >
            <span className="min-w-0 flex-1" style={{ flexBasis: 160 }}>
              {task.title}
              {task.meetingTitle ? (
                <span className="text-ink-2">
                  {" "}
                  · <TitleText text={task.meetingTitle} />
                </span>
              ) : null}
            </span>
            <span className={task.ownerId ? "text-ink-2" : "text-seal"}>
              {task.ownerName || `● ${words("noOwner")}`}
            </span>
            <span className={isOverdue(task, now) ? "text-seal" : "text-ink-2"}>{dueOf(task)}</span>
            <UntoldNote task={task} />
          </li>
        ))}
      </ul>
    </Panel>
  )
}
