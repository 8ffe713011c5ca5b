import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { mayIssueLinks } from "@/lib/core/accounts/policy"
import { mayEditArea } from "@/lib/core/events/policy"
import { dayText } from "@/lib/core/guest-list/rules/words"
import { deskFor } from "@/lib/day/attendance/queries/desk"
import { loadWalkInOffer } from "@/lib/day/attendance/queries/walk-in"
import { isAwaited } from "@/lib/day/attendance/rules/desk"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { mayOpenDesk } from "@/lib/session/shifts/policy"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { DeskList } from "./desk-list"

export async function generateMetadata() {
  return { title: (await getTranslations("attendance.desk"))("title") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ day?: string }> }

export default async function DeskPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const [{ eventId }, query, locale, t] = await Promise.all([
    params,
    searchParams,
    currentLocale(),
    getTranslations("attendance.desk"),
  ])
  const now = clock.now()
  const desk = (await deskFor(actor, eventId, query.day, now, locale)) ?? notFound()
  const { event, membership, day, days, lines } = desk
  const offer = await loadWalkInOffer(desk, locale)
  const attendees = lines.filter(({ isHelper }) => !isHelper)
  const came = attendees.filter(({ cameAt }) => cameAt !== "").length
  const awaited = attendees.filter(isAwaited).length
  return (
    <>
      <KeepFresh seconds={20} />
      <PageHead
        title={t("title")}
        lead={t("lead", { day: dayText(day, locale), came, awaited })}
        actions={
          <>
            {mayPlanTasks(actor, membership) && mayOpenDesk(actor, membership) ? (
              <LinkButton href={`/events/${eventId}/shifts`}>{t("toHelpers")}</LinkButton>
            ) : null}
            {came > 0 && mayEditArea(actor, membership, "people") ? (
              <LinkButton href={`/events/${eventId}/people?only=came:${day}`}>{t("whoCame")}</LinkButton>
            ) : null}
          </>
        }
      />
      {days.length > 1 ? (
        <nav aria-label={t("days")} className="mb-3 flex flex-wrap gap-2">
          {days.map((iso) => (
            <LinkButton
              key={iso}
              size="sm"
              href={`?day=${iso}`}
              aria-current={iso === day || undefined}
              className={iso === day ? "!border-ink !bg-ink !text-white" : ""}
            >
              {dayText(iso, locale)}
            </LinkButton>
          ))}
        </nav>
      ) : null}
      {day === dayOf(now, event.zone) ? null : (
        <div className="mb-3">
          <Callout tone="amber" title={t("notToday", { day: dayText(day, locale) })} />
        </div>
      )}
      <DeskList {...{ eventId, day, lines, offer }} printsBadges={mayIssueLinks(actor, membership)} />
    </>
  )
}
