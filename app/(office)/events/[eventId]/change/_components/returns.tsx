"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { EmptyState, Panel } from "@/components/ui/panel"
import { recordReturnAction } from "../../notices/actions"

/** `leave`: its extent in words. `hasHandedOver`: others have taken over some of the person's work. */
export type Returnable = Readonly<
  Record<"id" | "participationId" | "name" | "group" | "leave", string> & { hasHandedOver: boolean }
>

/** 销假: the people on leave. A return counts at once, and the review then gives back the seats. */
export function Returns({ eventId, people }: { eventId: string; people: readonly Returnable[] }): ReactElement {
  const t = useTranslations("lateChange.returns")
  const router = useRouter()
  if (people.length === 0) return <EmptyState title={t("nobody")} />
  return (
    <Panel title={t("title")}>
      <ul className="m-0 list-none p-0">
        {people.map(({ id, participationId, name, group, leave, hasHandedOver }) => (
          <li key={id} className="flex flex-wrap items-center gap-3 border-line-2 border-b px-4 py-2.5 last:border-b-0">
            <span className="min-w-40 flex-1 break-words">
              <strong>{name}</strong> {group}
              <span className="block text-[14px] text-ink-2">{leave}</span>
            </span>
            {(hasHandedOver ? [true, false] : [false]).map((resumesWork) => (
              <ActionButton
                key={String(resumesWork)}
                size="sm"
                label={t(resumesWork ? "withWork" : "button")}
                about={name}
                done={t("done", { name })}
                action={recordReturnAction}
                input={{ eventId, id, resumesWork }}
                onDone={() => router.push(`/events/${eventId}/publish?only=${participationId}`)}
              />
            ))}
          </li>
        ))}
      </ul>
    </Panel>
  )
}
