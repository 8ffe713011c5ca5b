"use client"

import { useRouter } from "next/navigation"
import { useLocale, useTranslations } from "next-intl"
import { type ReactNode, useEffect, useRef, useState } from "react"
import { Button, LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { CurrentPreview, PreviewScope } from "@/components/ui/preview-scope"
import { DayField } from "@/components/ui/when-field"
import type { Price } from "@/lib/cars/car-accounts/rules/price"
import type { OpenReport } from "@/lib/cars/car-accounts/schema/driver"
import type { Board } from "@/lib/cars/cars/queries/board"
import { dayIn, isLive, keyOf, unservedOn } from "@/lib/cars/cars/rules/rides"
import { NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayLabel } from "@/lib/kernel/zoned"
import { OutageDialog } from "./outage-dialog"
import { Preview, Searching } from "./preview"
import { OtherReports, ReportNote } from "./report-note"
import { RequestLine } from "./request-line"
import { RequestList } from "./request-list"
import { RidePanel } from "./ride-panel"
import { Timeline } from "./timeline"
import { TripPanel } from "./trip-panel"
import { type Desk, useDesk } from "./use-desk"

function HeadButtons({ desk }: { desk: Desk }) {
  const t = useTranslations("cars")
  const router = useRouter()
  const { day, plan, mayDispatch } = desk.board
  const [isAsking, setAsking] = useState(false)
  return (
    <>
      <div className="flex gap-1">
        <LinkButton href={`/cars?day=${dayAfter(day, -1)}`} aria-label={t("board.dayBefore")}>
          ‹
        </LinkButton>
        <LinkButton href="/cars">{t("board.today")}</LinkButton>
        <LinkButton href={`/cars?day=${dayAfter(day, 1)}`} aria-label={t("board.dayAfter")}>
          ›
        </LinkButton>
        <form
          onSubmit={(event) => {
            event.preventDefault()
            router.push(`/cars?day=${new FormData(event.currentTarget).get("day")}`)
          }}
        >
          <DayField key={day} name="day" label={t("board.goTo")} hideLabel required defaultValue={day} submits />
        </form>
      </div>
      {mayDispatch && plan.vehicles.length > 0 ? (
        <>
          {plan.trips.some(({ from }) => dayIn(plan, from) === day) ? (
            <>
              <FileLink href={`/cars/slips?day=${day}&by=car`}>{t("board.printDaySheets")}</FileLink>
              <FileLink href={`/cars/slips?day=${day}`}>{t("board.print")}</FileLink>
            </>
          ) : null}
          <Button onClick={() => setAsking(true)}>{t("outage.open")}</Button>
          <OutageDialog desk={desk} open={isAsking} onClose={() => setAsking(false)} />
          <Button onClick={() => desk.propose("auto", NO_CHANGE)}>{t("changes.auto")}</Button>
        </>
      ) : null}
    </>
  )
}

/** What has to be entered before a car can be given out. */
function FirstSteps({ board: { plan, mayDispatch } }: { board: Board }) {
  const t = useTranslations("cars")
  const step = !plan.rule.baseId
    ? "base"
    : plan.drivers.length === 0
      ? "drivers"
      : plan.vehicles.length === 0
        ? "vehicles"
        : null
  if (!step) return null
  const tab = step === "base" ? "places" : "fleet"
  return (
    <Callout
      title={t(`first.${step}`)}
      action={mayDispatch ? <LinkButton href={`/cars/${tab}`}>{t(`tabs.${tab}`)}</LinkButton> : null}
    >
      {mayDispatch ? null : t("readOnly")}
    </Callout>
  )
}

/** The chosen trip or ride, or else the first ride without a car; above it the change that is being made. */
function Side({ desk }: { desk: Desk }) {
  const t = useTranslations("cars")
  const { board, subject, pending, progress } = desk
  const { plan, day } = board
  const box = useRef<HTMLDivElement>(null)
  // Where the panels stand below the board, what was asked for comes into view. A drag must not move the page.
  const asked = desk.hand ? null : (pending?.kind ?? subject)
  useEffect(() => {
    if (asked && (box.current?.getBoundingClientRect().top ?? 0) > window.innerHeight * 0.7)
      box.current?.scrollIntoView()
  }, [asked])
  const trip = subject && "tripId" in subject ? plan.trips.find(({ id }) => id === subject.tripId) : undefined
  const [first] =
    pending || progress !== null
      ? []
      : unservedOn(plan, day).sort((a, b) => Number(a.latest < plan.now) - Number(b.latest < plan.now))
  const ride = subject ? "requestId" in subject && subject : first && { requestId: first.requestId, leg: first.leg }
  return (
    <div ref={box} className="flex min-w-0 flex-col gap-3 xl:col-start-2 xl:row-span-2 xl:row-start-1">
      <PreviewScope>
        <div aria-live="polite" className="empty:hidden">
          {progress === null ? null : <Searching desk={desk} progress={progress} />}
          {pending ? (
            <CurrentPreview button={t("changes.delay")}>
              <Preview desk={desk} pending={pending} />
            </CurrentPreview>
          ) : null}
        </div>
        {trip ? <TripPanel key={trip.id} desk={desk} trip={trip} /> : null}
      </PreviewScope>
      {ride ? <RidePanel key={keyOf(ride)} desk={desk} rideKey={ride} /> : null}
      {trip || ride || pending || progress !== null ? null : (
        <p className="m-0 rounded-lg border border-line bg-white px-4 py-3 text-ink-2 text-sm">
          {t("board.allServed")}
        </p>
      )}
    </div>
  )
}

/** 派车: one day of the fleet. `steps` stand in its head, `calls` above it, and `children` under it. */
export function DispatchBoard({
  board,
  prices,
  reports,
  report,
  steps,
  calls,
  children,
}: {
  board: Board
  prices: readonly Price[]
  reports: readonly OpenReport[]
  report: OpenReport | null
  steps: ReactNode
  calls: ReactNode
  children?: ReactNode
}) {
  const t = useTranslations("cars")
  const locale = useLocale()
  const desk = useDesk(board, prices, reports, report)
  const { plan, day, span } = board
  const requests = plan.requests.filter(({ at, backAt }) =>
    [at, backAt ?? at].some((minute) => dayIn(plan, minute) === day),
  )
  const unserved = new Set(unservedOn(plan, day).map(({ requestId }) => requestId)).size
  const vehicles = plan.vehicles.filter(({ retired, hired }) => !retired && !hired).length
  const lead = (
    <>
      {t("board.counts", { vehicles, requests: requests.filter(isLive).length })}
      {unserved > 0 ? <span className="text-seal"> · {t("board.unserved", { count: unserved })}</span> : null}
    </>
  )
  return (
    <>
      <PageHead
        title={`${t("title")} · ${dayLabel(fromMinutes(span.from), plan.zone, locale)}`}
        lead={lead}
        actions={
          <>
            {steps}
            <HeadButtons desk={desk} />
          </>
        }
      />
      <div className="grid grid-cols-1 items-start gap-4 xl:grid-cols-[minmax(0,1fr)_340px] xl:grid-rows-[auto_1fr]">
        <div className="flex min-w-0 flex-col gap-3">
          <FirstSteps board={board} />
          {report ? <ReportNote key={report.nonce} desk={desk} report={report} /> : null}
          <OtherReports desk={desk} />
          {calls}
          {plan.holidays.includes(day) ? <Callout tone="amber" title={t("board.sealed")} /> : null}
          {plan.rule.baseId ? <RequestLine choices={board.choices} /> : null}
          <Timeline desk={desk} />
          {board.mayDispatch ? <p className="m-0 text-ink-2 text-xs">{t("board.keys")}</p> : null}
        </div>
        <Side desk={desk} />
        <div className="flex min-w-0 flex-col gap-4">
          {children}
          <RequestList desk={desk} requests={requests} />
        </div>
      </div>
    </>
  )
}
