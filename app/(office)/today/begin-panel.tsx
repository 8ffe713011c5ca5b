import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { LinkButton } from "@/components/ui/button"
import { EmptyState, Panel } from "@/components/ui/panel"
import { usualEventType } from "@/lib/core/events/rules/assembly"

/** `newMeeting`: that button, unless the page's header has it. */
type Props = { mayCreate: boolean; newMeeting: ReactElement | null }

/** How to start, for somebody who has no meetings or events yet. */
export function BeginPanel({ mayCreate, newMeeting }: Props): ReactElement {
  const t = useTranslations("today.begin")
  const kind = { assembly: usualEventType() }
  return (
    <Panel className="mb-4">
      {mayCreate ? (
        <EmptyState
          title={t("title")}
          action={
            <>
              {newMeeting}
              <LinkButton href="/start">{t("fromFiles", kind)}</LinkButton>
            </>
          }
        >
          {t("body", kind)}
        </EmptyState>
      ) : (
        <EmptyState title={t("noMember")}>{t("noMemberBody")}</EmptyState>
      )}
    </Panel>
  )
}
