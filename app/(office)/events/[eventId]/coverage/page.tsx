import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { shortDay } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { coverageFor } from "@/lib/workflows/coverage/queries"
import { type CoverageView, coverageView } from "@/lib/workflows/coverage/schema"
import { releaseLeftBehindAction } from "./actions"
import { Holes } from "./holes"
import { CoverageTable } from "./table"

export async function generateMetadata() {
  return { title: (await getTranslations("coverage"))("title") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<object> }

export default async function CoveragePage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const view = coverageView.parse({ day: "", group: "", person: "", ...(await searchParams) })
  const locale = await currentLocale()
  const pageData = (await coverageFor(actor, eventId, view, { now: clock.now(), locale })) ?? notFound()
  const { event, total, chosen, leftBehind } = pageData
  const t = wordsFor(locale, "coverage")
  const address = (changed: Partial<CoverageView>): string =>
    `/events/${eventId}/coverage?${new URLSearchParams(Object.entries({ ...view, ...changed }).filter(([, value]) => value))}`
  const days = pageData.days.map(({ iso, from }) => ({ iso, label: shortDay(fromMinutes(from), event.zone, locale) }))
  return (
    <>
      <PageHead
        title={t("title")}
        lead={
          <>
            {t("lead", {
              people: total.people,
              whole: total.people - total.lacking - total.waiting,
              waiting: total.waiting,
              away: total.away,
            })}
            {total.holes > 0 ? (
              <span className="text-seal"> · {t("lacking", { people: total.lacking, holes: total.holes })}</span>
            ) : null}
          </>
        }
        actions={<LinkButton href={`/events/${eventId}/handbook`}>{wordsFor(locale, "handbook")("title")}</LinkButton>}
      />
      {days.length > 1 ? (
        <nav aria-label={t("days")} className="mb-3 flex flex-wrap gap-1">
          {[{ iso: "", label: t("allDays") }, ...days].map(({ iso, label }) => (
            <LinkButton
              key={iso}
              size="sm"
              href={address({ day: iso })}
              aria-current={iso === pageData.day ? "true" : undefined}
              className={iso === pageData.day ? "!bg-ink !text-white" : undefined}
            >
              {label}
            </LinkButton>
          ))}
        </nav>
      ) : null}
      <div className="flex flex-wrap items-start gap-4">
        <div className="flex min-w-0 flex-col gap-4" style={{ flex: "3 1 620px" }}>
          <Panel>
            {total.people > 0 ? (
              <CoverageTable pageData={pageData} opened={view.group} locale={locale} address={address} />
            ) : (
              <EmptyState title={t("nobody")} />
            )}
          </Panel>
          {leftBehind.names.length > 0 ? (
            <Panel
              padded
              title={t("leftBehind")}
              aside={t("leftBy", {
                names: listed(leftBehind.names.slice(0, 5), locale),
                count: leftBehind.names.length,
              })}
              actions={
                leftBehind.may && (
                  <ActionButton
                    size="sm"
                    label={t("release")}
                    done={t("released")}
                    action={releaseLeftBehindAction}
                    input={{ eventId }}
                  />
                )
              }
            >
              {leftBehind.texts.join(" · ")}
            </Panel>
          ) : null}
        </div>
        {chosen ? (
          <div id="holes" className="min-w-0" style={{ flex: "1 1 300px" }}>
            <Panel
              title={chosen.person.name}
              aside={[chosen.person.groupName, chosen.person.unit].filter(Boolean).join(" · ")}
              className={chosen.holes.length > 0 ? "!border-seal" : undefined}
            >
              {chosen.holes.length > 0 ? (
                <Holes
                  key={chosen.person.id}
                  eventId={eventId}
                  id={chosen.person.id}
                  name={chosen.person.name}
                  holes={chosen.holes}
                  withinQuota={pageData.withinQuota}
                />
              ) : (
                <EmptyState title={t("complete")} />
              )}
            </Panel>
          </div>
        ) : null}
      </div>
    </>
  )
}
