import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { EmptyState, Panel } from "@/components/ui/panel"
import { ReturnButton } from "./return-button"

/** `leave`: its extent in words. */
export type Returnable = Readonly<Record<"id" | "participationId" | "name" | "group" | "leave", string>>

/** 销假: the people on leave. A return counts at once, and the review then publishes the seats and roles. */
export function Returns({ eventId, people }: { eventId: string; people: readonly Returnable[] }): ReactElement {
  const t = useTranslations("lateChange.returns")
  if (people.length === 0) return <EmptyState title={t("nobody")} />
  return (
    <Panel title={t("title")}>
      <ul className="m-0 list-none p-0">
        {people.map(({ id, participationId, name, group, leave }) => (
          <li key={id} className="flex flex-wrap items-center gap-3 border-line-2 border-b px-4 py-2.5 last:border-b-0">
            <span className="min-w-40 flex-1 break-words">
              <strong>{name}</strong> {group}
              <span className="block text-[14px] text-ink-2">{leave}</span>
            </span>
            <ReturnButton
              size="sm"
              {...{ eventId, id, name }}
              next={`/events/${eventId}/publish?only=${participationId}`}
            />
          </li>
        ))}
      </ul>
    </Panel>
  )
}
