import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { hasUnitPlaces } from "@/lib/workflows/placeholders/queries/places"
import { owesName } from "@/lib/workflows/placeholders/rules/count-places"
import { countsText } from "@/lib/workflows/placeholders/rules/counts-text"
import { loadOpenParagraph } from "@/lib/workflows/unit-table/queries/read"
import { loadUnitTable } from "@/lib/workflows/unit-table/queries/table"

/** The counts of the table of places, with the way to it. Nothing where no unit holds a place. */
export async function AwaitedNames({
  eventId,
  className,
}: {
  eventId: string
  className?: string
}): Promise<ReactNode> {
  const actor = await requireActor()
  const table = (await hasUnitPlaces(eventId)) ? await loadUnitTable(actor, eventId, clock.now()) : null
  if (!table) return null
  const { rows } = table
  const [isOpen, t] = await Promise.all([loadOpenParagraph(actor, table, clock.now()), getTranslations("unitTable")])
  const action = (
    <LinkButton size="sm" href={`/events/${eventId}/people/units`}>
      {t("open")}
    </LinkButton>
  )
  return (
    <div className={className}>
      <Callout tone={isOpen || rows.some(owesName) ? "amber" : "pine"} title={t("title")} action={action}>
        {countsText(rows, t)}
        {isOpen ? <b className="block">{t("paragraph.open")}</b> : null}
      </Callout>
    </div>
  )
}
