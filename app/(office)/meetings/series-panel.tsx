import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { fullDayLabel } from "@/lib/kernel/zoned"
import { currentLocale } from "@/lib/platform/i18n"
import type { Series } from "@/lib/workflows/small-meetings/queries/list"

/** Each body's meetings so far, with the button for the next one. */
export async function SeriesPanel({ series }: { series: readonly Series[] }) {
  const [t, locale, { zone }] = await Promise.all([
    getTranslations("smallMeetings.series"),
    currentLocale(),
    officeSettingsOf(),
  ])
  return (
    <Panel title={t("title")} aside={t("aside")}>
      <ul className="m-0 list-none divide-y divide-line-2 p-0">
        {series.map(({ bodyId, name, count, latest }) => (
          <li key={bodyId} className="flex flex-wrap items-center gap-x-4 gap-y-1 px-4 py-2">
            <div className="min-w-0 flex-1 basis-60">
              <span className="font-semibold">{name}</span>{" "}
              <span className="text-[14px] text-ink-2">
                {latest?.startsAt
                  ? t("latest", { title: latest.title, day: fullDayLabel(latest.startsAt, zone, locale) })
                  : t("notYet")}
              </span>
            </div>
            {latest ? (
              <>
                <Link href={`/meetings?body=${bodyId}`} className="text-[14px] text-blue">
                  {t("all", { count })}
                </Link>
                <Link href={`/directory/bodies/${bodyId}/attendance`} className="text-[14px] text-blue">
                  {t("statistics")}
                </Link>
              </>
            ) : null}
            <LinkButton size="sm" href={`/meetings/new?body=${bodyId}`} aria-label={t("nextOf", { name })}>
              {t("next")}
            </LinkButton>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
