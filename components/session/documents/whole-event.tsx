import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { Panel } from "@/components/ui/panel"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import type { DocumentKind } from "@/lib/session/documents/schema"
import { BadgeChoice } from "./badge-choice"
import { PrintLinks } from "./print-links"
import { SheetPicture } from "./sheet-picture"

type Props = {
  eventId: string
  version: string
  small: boolean
  assembly: Assembly
  offersAgenda: boolean
  /** Badges and slips need the right to issue links. */
  offersBadges: boolean
  /** The papers of the programme that would have something on them. */
  programmePapers: readonly DocumentKind[]
  children: ReactNode
}

/** Documents of the whole event: the schedule as a list and a grid, room signs, lists of names, the agenda, and slips. */
export async function WholeEvent({
  eventId,
  version,
  small,
  assembly,
  offersAgenda,
  offersBadges,
  programmePapers,
  children,
}: Props) {
  const t = await getTranslations("documents")
  const link = (kind: string, what: string, format: string, more: Record<string, string> = {}) => ({
    what,
    format,
    href: `/api/events/${eventId}/documents/${kind}?${new URLSearchParams({ version, ...more })}`,
  })
  const opens = ({ what, format }: { what: string; format: string }) => t("desk.opens", { what, format })
  const pictureOf = (kind: string): string =>
    `/api/events/${eventId}/documents/${kind}/picture?${new URLSearchParams({ version })}`
  const schedule = t("desk.schedule")
  const agenda = t("agenda.name")
  const slips = t("kind.slips")
  return (
    <Panel title={t(small ? "desk.others" : "desk.whole")} padded>
      <div className="flex flex-wrap gap-x-8 gap-y-2">
        <div className="flex items-center gap-3">
          <SheetPicture address={pictureOf("schedule")} what={schedule} />
          <PrintLinks
            what={schedule}
            opens={opens}
            links={[link("schedule", schedule, "PDF"), link("schedule", schedule, "Excel", { format: "xlsx" })]}
          />
        </div>
        {programmePapers.map((kind) => (
          <div key={kind} className="flex items-center gap-3">
            <SheetPicture address={pictureOf(kind)} what={t(`kind.${kind}`)} />
            <PrintLinks what={t(`kind.${kind}`)} opens={opens} links={[link(kind, t(`kind.${kind}`), "PDF")]} />
          </div>
        ))}
        {offersBadges ? (
          <div className="flex items-center gap-3">
            <SheetPicture address={pictureOf("slips")} what={slips} />
            <PrintLinks what={slips} opens={opens} links={[link("slips", slips, "PDF")]} />
          </div>
        ) : null}
        {offersAgenda ? (
          <PrintLinks
            what={agenda}
            opens={opens}
            links={[link("agenda", agenda, "PDF"), link("agenda", agenda, "Word", { format: "docx" })]}
          />
        ) : null}
        {children}
        {offersBadges ? <p className="m-0 w-full text-ink-2 text-sm">{t("desk.slipsArePrivate")}</p> : null}
        {offersBadges ? <BadgeChoice eventId={eventId} assembly={assembly} /> : null}
      </div>
    </Panel>
  )
}
