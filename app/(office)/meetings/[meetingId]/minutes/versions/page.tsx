import { redirect } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { PageFilters } from "@/components/ui/list/filters"
import { EmptyState, Panel } from "@/components/ui/panel"
import { versionsFor } from "@/lib/follow-up/minutes/queries/versions"
import { minutesPath } from "@/lib/follow-up/minutes/schema/minutes"
import { momentLabel } from "@/lib/kernel/zoned"
import { MinutesFrame, type MinutesPageProps, openPage, titleOfPage } from "../_components/frame"
import { restoreMinutesAction } from "../actions"
import { Comparison } from "./comparison"

export const generateMetadata = titleOfPage("versions")

export default async function VersionsPage(props: MinutesPageProps) {
  const [{ actor, pageData, meetingId, editable }, asked, t, locale] = await Promise.all([
    openPage(props),
    props.searchParams,
    getTranslations("minutes"),
    getLocale(),
  ])
  if (!pageData.row) redirect(minutesPath(meetingId))
  const items = [...pageData.written.items, ...pageData.removed].map(({ id, title }) => ({ id, name: title }))
  const wanted = {
    partId: items.find(({ id }) => id === asked.item)?.id,
    from: Number(asked.from),
    to: Number(asked.to),
  }
  const found = await versionsFor(actor, meetingId, wanted)
  const { partId = "", versions = [], from = 0, to = 0 } = found ?? {}
  const numbers = versions.map(({ number }) => ({ id: String(number), name: t("versions.number", { number }) }))
  return (
    <MinutesFrame pageData={pageData} page="versions">
      <PageFilters>
        {/* Another item has other versions. */}
        <input type="hidden" name="from" value="" />
        <input type="hidden" name="to" value="" />
        <SelectField name="item" label={t("versions.item")} defaultValue={partId}>
          {namedOptions(items)}
        </SelectField>
      </PageFilters>
      {found && versions.length > 0 ? (
        <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[minmax(0,1fr)_340px]">
          <Panel
            padded
            title={from === 0 ? t("versions.number", { number: to }) : t("versions.compared", { from, to })}
            aside={t("versions.legend")}
          >
            <form key={`${partId} ${from} ${to}`} className="mb-3 flex flex-wrap items-end gap-2">
              <input type="hidden" name="item" value={partId} />
              <SelectField name="from" label={t("versions.from")} defaultValue={from}>
                {namedOptions([...numbers, { id: "0", name: t("versions.blank") }])}
              </SelectField>
              <SelectField name="to" label={t("versions.to")} defaultValue={to}>
                {namedOptions(numbers)}
              </SelectField>
              <Button type="submit">{t("versions.compare")}</Button>
            </form>
            <Comparison blocks={found.comparison} />
          </Panel>
          <Panel title={t("tabs.versions")}>
            <ul className="m-0 list-none divide-y divide-line-2 p-0">
              {versions.map(({ number, byName, at, restores }, index) => (
                <li key={number} className="flex items-center gap-2 px-4 py-2">
                  <div className="min-w-0 flex-1">
                    <Link
                      href={`?item=${partId}&to=${number}`}
                      aria-current={number === to || undefined}
                      className={number === to ? "font-semibold text-ink" : "text-blue"}
                    >
                      {t("versions.number", { number })}
                    </Link>
                    <p className="m-0 text-ink-2 text-sm">
                      {[
                        byName,
                        momentLabel(at, pageData.event.zone, locale),
                        restores && t("versions.restores", { number: restores }),
                      ]
                        .filter(Boolean)
                        .join(" · ")}
                    </p>
                  </div>
                  {index === 0 ? <Badge>{t("versions.current")}</Badge> : null}
                  {index > 0 && editable ? (
                    <ActionButton
                      size="sm"
                      label={t("versions.restore")}
                      about={t("versions.number", { number })}
                      done={t("versions.restored", { number })}
                      action={restoreMinutesAction}
                      input={{ meetingId, partId, number }}
                    />
                  ) : null}
                </li>
              ))}
            </ul>
          </Panel>
        </div>
      ) : (
        <EmptyState title={t("versions.none")}>{t("versions.noneLead")}</EmptyState>
      )}
    </MinutesFrame>
  )
}
