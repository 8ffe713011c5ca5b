import { getLocale, getTranslations } from "next-intl/server"
import { WeekTable } from "@/components/schedule/bookings/week-table"
import { Button, buttonClass } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { DayField } from "@/components/ui/when-field"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { shiftDay } from "@/lib/session/documents/rules/weekly/week-days"
import { CONFIDENTIAL_CHOICES, weeklyInput } from "@/lib/session/documents/schema/weekly"
import { weekAround, weeklyListFor } from "@/lib/session/documents/store/weekly"
import { officeEntries } from "@/lib/workflows/today/queries/calendar"

export async function generateMetadata() {
  return { title: (await getTranslations("bookings"))("tabs.weekList") }
}

const BASE = "/rooms/week-list"

export default async function WeekListPage({
  searchParams,
}: {
  searchParams: Promise<Record<string, string | string[] | undefined>>
}) {
  const actor = await requireActor()
  const [locale, t, { zone }, given] = await Promise.all([
    getLocale(),
    getTranslations("bookings"),
    officeSettingsOf(),
    searchParams,
  ])
  const now = clock.now()
  const today = dayOf(now, zone)
  const read = weeklyInput.safeParse(given)
  const input = read.success ? read.data : weeklyInput.parse({ day: today })
  const others = await officeEntries(actor, await weekAround(input.day), locale as Locale)
  const list = await weeklyListFor(actor, input, { now, locale: locale as Locale }, others)
  const href = (change: Partial<typeof input>, base = BASE) => `${base}?${new URLSearchParams({ ...input, ...change })}`
  const move = (days: number, label: string, sign: string) => (
    <Link href={href({ day: shiftDay(input.day, days) })} aria-label={label} title={label} className={buttonClass()}>
      <span aria-hidden="true">{sign}</span>
    </Link>
  )
  return (
    <>
      <PageHead
        title={list.head.title}
        serif
        lead={`${list.head.subtitle} · ${t("weekly.count", { count: list.count })}`}
        actions={
          mayTakeFiles(actor) ? (
            <>
              <a className={buttonClass()} href={href({ format: "xlsx" }, `${BASE}/file`)}>
                {t("weekly.excel")}
              </a>
              <a
                className={buttonClass("primary")}
                href={href({ format: "pdf" }, `${BASE}/file`)}
                target="_blank"
                rel="noreferrer"
              >
                {t("weekly.print")}
              </a>
            </>
          ) : null
        }
      />
      <div className="no-print mb-3 flex flex-wrap items-end gap-x-4 gap-y-2">
        <div className="flex items-center gap-1">
          {move(-7, t("board.previous.week"), "‹")}
          <Link href={href({ day: today })} className={buttonClass()}>
            {t("weekly.thisWeek")}
          </Link>
          {move(7, t("board.next.week"), "›")}
        </div>
        <form action={BASE} className="flex flex-wrap items-end gap-2">
          <DayField
            key={input.day}
            label={t("board.goTo")}
            hideLabel
            name="day"
            defaultValue={input.day}
            className="w-40"
          />
          <SelectField
            label={t("weekly.confidentialChoice")}
            hideLabel
            name="confidential"
            defaultValue={input.confidential}
            className="w-full sm:w-72"
          >
            {CONFIDENTIAL_CHOICES.map((choice) => (
              <option key={choice} value={choice}>
                {t(`weekly.confidentialAs.${choice}`)}
              </option>
            ))}
          </SelectField>
          <SelectField
            label={t("weekly.sessionsChoice")}
            hideLabel
            name="sessions"
            defaultValue={input.sessions}
            className="w-full sm:w-48"
          >
            {(["1", "0"] as const).map((choice) => (
              <option key={choice} value={choice}>
                {t(`weekly.sessions.${choice}`)}
              </option>
            ))}
          </SelectField>
          <Button type="submit">{t("board.show")}</Button>
        </form>
      </div>
      <WeekTable list={list} />
    </>
  )
}
