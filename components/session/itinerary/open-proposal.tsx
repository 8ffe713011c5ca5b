import { getLocale, getTranslations } from "next-intl/server"
import { Callout } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import type { VersionHead } from "@/lib/session/itineraries/queries/versions"

type Props = { version: VersionHead; zone: string; own: boolean; later: number }

/** The state of the open proposal, with a note about later changes that are not part of it. */
export async function OpenProposal({ version, zone, own, later }: Props) {
  const t = await getTranslations("publishing")
  const locale = (await getLocale()) as Locale
  const { authorName: author, checkerName, note, proposedAt, checkedAt } = version
  const checked = version.status === "CHECKED" && checkedAt
  const title = checked
    ? t("open.CHECKED", { checker: checkerName ?? "", time: momentLabel(checkedAt, zone, locale) })
    : t("open.PROPOSED", { author, time: momentLabel(proposedAt, zone, locale) })
  return (
    <Callout tone={checked ? "pine" : "blue"} title={title}>
      {note === "" ? null : <p className="m-0">{t("open.note", { note })}</p>}
      {own && !checked ? <p className="m-0">{t("open.own")}</p> : null}
      {later > 0 ? <p className="m-0 text-amber">▲ {t("later", { count: later })}</p> : null}
    </Callout>
  )
}
