import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { PrintLinks } from "@/components/session/documents/print-links"
import { FileLink } from "@/components/ui/file-link"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { schedulePicturesFor } from "@/lib/session/documents/queries/schedule-pictures"

type Props = { actor: Actor; eventId: string; withSlips?: boolean }

/** The published schedule as pictures for a group. */
export async function SchedulePictures({ actor, eventId, withSlips }: Props): Promise<ReactNode> {
  const pictures = await schedulePicturesFor(actor, eventId, { now: clock.now(), locale: await currentLocale() })
  if (pictures.length === 0) return null
  const t = await getTranslations("documents")
  const what = t("kind.schedule-picture")
  const links = pictures.map(({ day, label }) => ({
    what,
    format: label,
    href: `/api/events/${eventId}/documents/schedule-picture?${new URLSearchParams({ format: "png", ...(day && { day }) })}`,
  }))
  return (
    <>
      <PrintLinks what={what} links={links} opens={({ format }) => t("desk.opens", { what, format })} />
      {withSlips ? (
        <div>
          <FileLink size="sm" href={`/api/events/${eventId}/documents/slips`}>
            {t("kind.slips")}
          </FileLink>
        </div>
      ) : null}
    </>
  )
}
