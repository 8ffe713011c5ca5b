import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { type SheetEditing, StepForm } from "@/components/day/run-sheet/sheet-forms"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import type { SheetContext } from "@/lib/day/run-sheet/rules/fields"
import type { ScriptGap } from "@/lib/day/run-sheet/rules/gaps"
import { sentenceText } from "@/lib/kernel/sentence"

type Props = {
  gaps: readonly ScriptGap[]
  context: SheetContext
  editing: SheetEditing | null
  /** The button that opens the agenda, for those who may change it. */
  agenda: ReactNode
  /** Elections are set up at a published meeting. */
  isPublished: boolean
}

/** Why a script is still a draft, each gap with the way to mend it. */
export function ScriptGaps({ gaps, context: { event, meeting }, editing, agenda, isPublished }: Props) {
  const t = useTranslations("runSheet")
  const locale = useLocale()
  if (gaps.length === 0) return null
  const mend = ({ mendedAt, stepId }: ScriptGap): ReactNode => {
    if (mendedAt === "agenda") return agenda || t("askPlanner")
    if (mendedAt === "elections")
      return isPublished ? (
        <LinkButton size="sm" href={`/events/${event.id}/attendance/${meeting.id}/elections`}>
          {t("openElections")}
        </LinkButton>
      ) : (
        t("publishFirst")
      )
    if (!editing) return null
    if (mendedAt === "step")
      return <StepForm editing={editing} at={editing.shown.findIndex(({ id }) => id === stepId)} />
    return (
      <ActionButton
        size="sm"
        label={t("follow")}
        action={editing.action}
        input={{ ...editing.fixed, edit: "follow" }}
      />
    )
  }
  return (
    <div className="mb-4">
      <Callout tone="amber" title={t("gaps")}>
        <ul className="m-0 flex list-none flex-col gap-1 p-0">
          {gaps.map((gap) => (
            <li key={JSON.stringify(gap)} className="flex flex-wrap items-center gap-x-3">
              <span>{sentenceText(t, gap, { locale, zone: event.zone })}</span>
              {mend(gap)}
            </li>
          ))}
        </ul>
      </Callout>
    </div>
  )
}
