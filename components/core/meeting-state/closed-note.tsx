import { useTranslations } from "next-intl"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"

/** Stands in the place of editing on the pages of a closed meeting, and leads to the page on which it is opened again. */
export function ClosedNote({ meetingId }: { meetingId: string }) {
  const t = useTranslations("meetingState.closedNote")
  return (
    <div className="no-print mb-3">
      <Callout
        title={t("title")}
        action={
          <LinkButton size="sm" href={`/meetings/${meetingId}`}>
            {t("open")}
          </LinkButton>
        }
      >
        {t("text")}
      </Callout>
    </div>
  )
}
