import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { payersFor } from "@/lib/cars/car-accounts/queries/payers"
import { type RegisterTrip, registerTripFor } from "@/lib/cars/car-accounts/queries/register"
import { costOf } from "@/lib/cars/car-accounts/rules/entries"
import { mayBegin, routeOf } from "@/lib/cars/car-accounts/rules/phone"
import { priceFor } from "@/lib/cars/car-accounts/rules/price"
import { hasTimes, lacksPrice, metresDriven, purposeOf, tripSeen, whoRides } from "@/lib/cars/car-accounts/rules/sheet"
import type { RecordTime } from "@/lib/cars/car-accounts/schema/register"
import { breakText, changedText, sharesText, whenText } from "@/lib/cars/car-accounts/templates/words"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
import { clauses, colonOf, phrases } from "@/lib/kernel/listed"
import { messageOfData } from "@/lib/kernel/sentence"
import { dayAndTime, dayLabel, momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { AccountFrame, accountWords } from "../../_components/account-parts"
import { answerDoubtsAction, withdrawRecordAction } from "../actions"
import { TripBadges } from "../trip-fields"
import { DoubtSentences } from "./doubts"
import { CorrectionDialog, RecordForm } from "./record-form"

export async function generateMetadata() {
  return { title: (await getTranslations("carAccounts"))("register.title") }
}

async function TripFacts({ page: { trip, zone, prices, notes } }: { page: RegisterTrip }) {
  const { t, locale, yuan } = await accountWords()
  const { record, vehicle } = trip
  const metres = metresDriven(trip)
  const price = record?.statedFen === null && priceFor(prices, { ...vehicle, day: trip.day })
  const when = hasTimes(trip, zone) ? dayAndTime : dayLabel
  const reading = (name: RecordTime, km: number | null | undefined): string => {
    const at = record?.[name]
    if (!at) return ""
    const time = trip.untimed.includes(name) ? t("register.timeUntimed") : when(at, zone, locale)
    return phrases([time, typeof km === "number" ? t("register.odometer", { km }) : ""], locale)
  }
  const reckoning = [
    typeof record?.statedFen === "number" ? t("register.fareOf", { yuan: yuan(record.statedFen) }) : "",
    price && price.kmFen > 0 ? t("register.perKm", { yuan: yuan(price.kmFen) }) : "",
    price && price.tripFen > 0 ? t("register.perTrip", { yuan: yuan(price.tripFen) }) : "",
    price && price.waitFen > 0 && trip.waitingMinutes > 0
      ? t("register.waited", { minutes: trip.waitingMinutes, yuan: yuan(price.waitFen) })
      : "",
    record?.extraFen ? t("register.tolls", { yuan: yuan(record.extraFen) }) : "",
  ]
  const isDone = trip.state === "DONE"
  const rows: [string, ReactNode][] = [
    [t("columns.state"), <TripBadges key="state" trip={trip} unpriced={lacksPrice(trip, prices)} />],
    [t("columns.time"), whenText(trip, zone, locale)],
    [t("columns.vehicle"), vehicleTitle(vehicle)],
    [t("columns.driver"), trip.driver?.name],
    [t("columns.riders"), whoRides(trip)],
    [t("columns.purpose"), purposeOf(trip)],
    [t("columns.route"), phrases([routeOf(trip), breakText(t, trip, locale)], locale)],
    [t("register.planned"), trip.plannedMetres > 0 ? t("km", { km: trip.plannedMetres / 1000 }) : ""],
    [t("phone.out"), reading("outAt", record?.outKm)],
    [t("phone.in"), reading("inAt", record?.inKm)],
    [t("register.driven"), metres === null ? "" : t("km", { km: metres / 1000 })],
    [t("register.answer"), trip.doubts.length === 0 ? record?.answer : ""],
    [
      t("statement.costs"),
      isDone ? `${t("yuan", { yuan: yuan(costOf(trip.entries)) })}\n${phrases(reckoning, locale)}` : "",
    ],
    [t("columns.shares"), isDone ? sharesText(t, trip, locale) : ""],
    [
      t("register.reports"),
      notes
        .map(({ kind, note, at }) => `${dayAndTime(at, zone, locale)} ${messageOfData(t, `phone.${kind}`)} ${note}`)
        .join("\n"),
    ],
    ...trip.keptColumns.map(({ heading, text }): [string, string] => [heading, text]),
  ]
  return <FactList rows={rows.filter(([, value]) => value)} />
}

async function Corrections({ page: { trip, zone } }: { page: RegisterTrip }) {
  const { t, locale } = await accountWords()
  if (trip.corrections.length === 0) return null
  const rows = trip.corrections.map(({ id, at, byName, reason, changes }) => {
    const texts = changes.map(({ field, from, to }) => {
      const [before, after] = [from, to].map((value) => changedText(t, field, value))
      return `${t(`columns.${field}`)}${colonOf(locale)}${before} → ${after}`
    })
    return {
      key: id,
      cells: [momentLabel(at, zone, locale), byName, reason || t("register.repriced"), clauses(texts, locale)],
    }
  })
  return (
    <Panel title={t("register.corrections")}>
      <List
        fixed
        label={t("register.corrections")}
        columns={[t("columns.time"), t("columns.by"), t("register.reason"), t("columns.changes")]}
        rows={rows}
      />
    </Panel>
  )
}

export default async function TripPage({ params }: { params: Promise<{ tripId: string }> }) {
  const actor = await requireActor()
  const page = (await registerTripFor(actor, (await params).tripId, clock.now())) ?? notFound()
  const t = await getTranslations("carAccounts")
  const { trip, mayRecord } = page
  const fixed = { tripId: trip.id, seen: tripSeen(trip) }
  const isOpen = trip.state === "PLANNED" || trip.state === "UNDER_WAY"
  const actions = mayRecord ? (
    <>
      {trip.ticket ? <FileLink href={`/cars/slips?trip=${trip.id}`}>{t("slip.print")}</FileLink> : null}
      {trip.record ? (
        <FormDialog
          tone="danger"
          label={t("register.withdraw")}
          lead={t(trip.ticket ? "register.withdrawLead" : "register.withdrawPastLead")}
          submit={t("register.withdraw")}
          done={t("register.withdrawn")}
          action={withdrawRecordAction}
          fixed={fixed}
        >
          <TextField required name="reason" maxLength={200} label={t("register.reason")} />
        </FormDialog>
      ) : null}
      {trip.state === "DONE" ? <CorrectionDialog page={page} payers={await payersFor(actor)} /> : null}
    </>
  ) : null
  const answer = (
    <FormDialog
      size="sm"
      label={t("register.confirm")}
      lead={t("register.confirmLead")}
      submit={t("register.confirm")}
      done={t("saved")}
      action={answerDoubtsAction}
      fixed={fixed}
    >
      <TextField required name="answer" maxLength={200} label={t("register.answer")} />
    </FormDialog>
  )
  return (
    <AccountFrame
      part="register"
      title={trip.ticket ? t("slip.numbered", { ticket: trip.ticket }) : t("register.past")}
      actions={actions}
    >
      {trip.doubts.length > 0 ? (
        <Callout tone="amber" title={t("register.doubted")} action={mayRecord ? answer : undefined}>
          <DoubtSentences doubts={trip.doubts} />
        </Callout>
      ) : null}
      <div className="grid items-start gap-4 xl:grid-cols-2">
        <Panel padded>
          <TripFacts page={page} />
        </Panel>
        {mayRecord && isOpen ? (
          <Panel padded title={t("register.record")}>
            {mayBegin(trip.from, clock.now(), page.zone) ? <RecordForm page={page} /> : t("register.notYet")}
          </Panel>
        ) : null}
      </div>
      <Corrections page={page} />
    </AccountFrame>
  )
}
