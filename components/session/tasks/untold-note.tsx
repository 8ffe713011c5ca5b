"use client"

import { useTranslations } from "next-intl"
import { createContext, type ReactNode, useContext } from "react"
import { ActionButton } from "@/components/ui/action-form"
import type { Outcome } from "@/lib/kernel/outcome"
import type { TaskDto, TaskInput } from "@/lib/session/tasks/schema"

/** `buttons`: for passing a waiting message on, by "owner task", or by owner if it does not name its tasks. `pendingIds`: tasks whose message is not written yet. `unmailedIds`: tasks whose email is waiting. */
type Untold = {
  buttons: Readonly<Record<string, ReactNode>>
  pendingIds: readonly string[]
  unmailedIds: readonly string[]
  /** Missing for users who may not plan tasks. */
  sendNow?: (input: TaskInput) => Promise<Outcome<null>>
}

const UntoldContext = createContext<Untold>({ buttons: {}, pendingIds: [], unmailedIds: [] })

export function UntoldProvider({ children, ...untold }: Untold & { children: ReactNode }): ReactNode {
  return <UntoldContext value={untold}>{children}</UntoldContext>
}

/** Warns that the owner of a task has not been told, until it is accepted or finished. */
export function UntoldNote({
  task,
}: {
  task: Pick<TaskDto, "id" | "eventId" | "title" | "ownerId" | "status">
}): ReactNode {
  const t = useTranslations("tasks")
  const { buttons, pendingIds, unmailedIds, sendNow } = useContext(UntoldContext)
  if (unmailedIds.includes(task.id))
    return (
      <div className="no-print flex w-full flex-wrap items-center gap-2 text-ink-2 text-sm">
        {t("untold.mailWaiting")}
        {sendNow ? (
          <ActionButton
            label={t("untold.sendNow")}
            about={task.title}
            size="sm"
            action={sendNow}
            input={{ eventId: task.eventId, taskId: task.id }}
            done={t("untold.sent")}
          />
        ) : null}
      </div>
    )
  const ownButtons = task.ownerId && (buttons[`${task.ownerId} ${task.id}`] ?? buttons[task.ownerId])
  const isPending = pendingIds.includes(task.id)
  if (task.status !== "OPEN" || !(ownButtons || isPending)) return null
  return (
    <div className="no-print flex w-full flex-wrap items-center gap-2 text-sm">
      <span className="text-amber">▲ {t(isPending ? "untold.pending" : "untold.waiting")}</span>
      {isPending ? null : ownButtons}
    </div>
  )
}
