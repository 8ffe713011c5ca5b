"use client"

import { useLocale, useTranslations } from "next-intl"
import { useEffect, useEffectEvent, useState } from "react"
import { Button, LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { outageOf, replanPath } from "@/lib/cars/car-accounts/rules/report"
import type { OpenReport } from "@/lib/cars/car-accounts/schema/driver"
import { strandedBy } from "@/lib/cars/cars/rules/breakdown"
import { withDelay } from "@/lib/cars/cars/rules/moves"
import { NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime } from "@/lib/kernel/zoned"
import { OutageDialog, proposeOutage } from "./outage-dialog"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"

/** The driver's report that has led to the board. It begins the proposal, or asks for the one thing that the report does not say. */
export function ReportNote({ desk, report }: { desk: Desk; report: OpenReport }) {
  const t = useTranslations("cars")
  const { plan } = desk.board
  const words = useBoardWords(desk.board)
  const [open, setOpen] = useState(false)
  const { kind, tripId, minutes, vehicle, name, note, phone } = report
  // Everybody in the office reads the reason, so it says nothing of an illness.
  const outage = outageOf(desk.board, report, kind === "ill" ? t("outage.driverOut") : note)
  const ask = (): void => (outage ? setOpen(true) : desk.choose({ tripId }))
  const begin = useEffectEvent((): void => {
    if (outage && strandedBy(plan, outage).length === 0) proposeOutage(desk, outage)
    else if (!outage && minutes)
      desk.propose("delay", withDelay({ ...plan, now: Math.min(plan.now, report.at) }, tripId, minutes))
    else ask()
  })
  useEffect(() => begin(), [])
  return (
    <>
      <Callout
        tone="amber"
        title={t(`report.${kind}`, { vehicle, name, minutes: minutes ?? 0 })}
        action={
          <div className="flex flex-wrap gap-2">
            <Button size="sm" onClick={ask}>
              {t("report.adjust")}
            </Button>
            <Button size="sm" busy={desk.isBusy} onClick={() => desk.carryOut(NO_CHANGE, report.nonce)}>
              {t("report.dismiss")}
            </Button>
          </div>
        }
      >
        {[words.time(report.at), note, phone].filter(Boolean).join(" · ")}
      </Callout>
      {outage ? <OutageDialog desk={desk} given={outage} open={open} onClose={() => setOpen(false)} /> : null}
    </>
  )
}

/** The open reports that are not being answered, of whatever day. They begin nothing, so one that comes in leaves the work in hand alone. */
export function OtherReports({ desk }: { desk: Desk }) {
  const t = useTranslations("cars")
  const locale = useLocale()
  return desk.reports
    .filter(({ nonce }) => nonce !== desk.report?.nonce)
    .map((report) => {
      const { nonce, kind, vehicle, name, minutes, at, note, phone } = report
      const title = t(`report.${kind}`, { vehicle, name, minutes: minutes ?? 0 })
      const link = (
        <LinkButton size="sm" href={replanPath(report)} aria-label={`${t("report.replan")} · ${title}`}>
          {t("report.replan")}
        </LinkButton>
      )
      return (
        <Callout key={nonce} tone="amber" title={title} action={link}>
          {[dayAndTime(fromMinutes(at), desk.board.plan.zone, locale), note, phone].filter(Boolean).join(" · ")}
        </Callout>
      )
    })
}
