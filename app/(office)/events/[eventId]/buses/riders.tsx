import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { TellingDialog } from "@/components/core/notices/telling"
import { PeopleTicks } from "@/components/logistics/buses/people-ticks"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { FactList } from "@/components/ui/fact-list"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { Panel } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import { marksOn } from "@/lib/logistics/buses/queries/boarding"
import type { BusPageData } from "@/lib/logistics/buses/queries/page-data"
import { boardingOf } from "@/lib/logistics/buses/rules/boarding"
import { ridesOf, seatIndex, usualRiders } from "@/lib/logistics/buses/rules/shuttles"
import type { Bus, Shuttle } from "@/lib/logistics/buses/schema"
import { OWN_WAY } from "@/lib/logistics/buses/schema/inputs"
import { seatRidersAction } from "./actions"

/** `shuttle`: the meeting that is shown. Without one, the usual buses of the whole event. */
type Props = { pageData: BusPageData; shuttle?: Shuttle }
type Load = { readonly bus: Bus; readonly riders: readonly string[] }

async function SeatForm({ pageData, shuttle, loads }: Props & { loads: readonly Load[] }) {
  const t = await getTranslations("buses")
  const busOf = new Map(loads.flatMap(({ bus, riders }) => riders.map((id) => [id, bus.name] as const)))
  const labelOf = (id: string): string => [pageData.nameOf(id), busOf.get(id)].filter(Boolean).join(" · ")
  return (
    <TellingDialog
      wide
      size="sm"
      label={t("seat")}
      lead={shuttle ? t("seatForMeeting", { meeting: shuttle.meeting.title }) : t("seatForEvent")}
      submit={t("save")}
      action={seatRidersAction}
      fixed={{ eventId: pageData.event.id, meetingId: shuttle?.meeting.id ?? null }}
    >
      <PeopleTicks people={pageData.context.participants} labelOf={labelOf} />
      <SelectField name="to" label={t("seatOn")}>
        {namedOptions(
          loads.map(({ bus, riders }) => ({
            id: bus.id,
            name: t("busWithRoom", { bus: bus.name, free: Math.max(0, bus.seats - riders.length) }),
          })),
        )}
        <option value={OWN_WAY}>{t("ownWay")}</option>
        <option value="">{t(shuttle ? "asUsual" : "undecided")}</option>
      </SelectField>
    </TellingDialog>
  )
}

/** Who rides which bus, and for one meeting what its leaders have counted. */
export async function Riders({ pageData, shuttle }: Props) {
  const [t, locale] = await Promise.all([getTranslations("buses"), getLocale()])
  const rides = ridesOf(shuttle ? [shuttle] : [])
  const marksOf = await marksOn(rides)
  const names = (ids: Iterable<string>): string => listed([...new Set(ids)].map(pageData.nameOf), locale)
  const loads: readonly Load[] =
    shuttle?.runs ?? pageData.buses.map((bus) => ({ bus, riders: usualRiders(pageData, bus) }))
  const withoutBus = (shuttle ? [shuttle] : pageData.coming).flatMap((each) => each.withoutBus)
  const ownWay =
    shuttle?.ownWay ??
    [...(seatIndex(pageData.seats).get(null) ?? [])].filter(([, busId]) => busId === null).map(([id]) => id)
  const counts = (bus: Bus): ReactNode =>
    rides
      .filter((ride) => ride.run.busId === bus.id && Object.keys(marksOf(ride)).length > 0)
      .map((ride) => {
        const { aboard, awaited, expected } = boardingOf(ride.riders, marksOf(ride))
        return (
          <div key={ride.key}>
            <Badge mark tone={awaited.length > 0 ? "amber" : "pine"}>
              {t("boarded", { leg: t(`legs.${ride.leg}`), aboard: aboard.length, expected })}
            </Badge>{" "}
            {awaited.length > 0 ? t("notAboard", { names: names(awaited) }) : null}
          </div>
        )
      })
  const rows: [string, ReactNode][] = loads.map(({ bus, riders }) => [
    t("withHeads", { name: bus.name, count: riders.length }),
    <>
      {counts(bus)}
      {names(riders) || "—"}
    </>,
  ])
  if (ownWay.length > 0) rows.push([t("withHeads", { name: t("ownWay"), count: ownWay.length }), names(ownWay)])
  if (withoutBus.length > 0)
    rows.unshift([
      t("withHeads", { name: t("withoutBus"), count: new Set(withoutBus).size }),
      <span key="none" className="text-seal">
        {names(withoutBus)}
      </span>,
    ])
  const actions = (
    <>
      {shuttle ? (
        <>
          <LinkButton size="sm" href={`/events/${pageData.event.id}/buses#riders`}>
            {t("showWholeEvent")}
          </LinkButton>
          <FileLink size="sm" href={`/api/events/${pageData.event.id}/documents/buses?meetingId=${shuttle.meeting.id}`}>
            {t("printForMeeting")}
          </FileLink>
        </>
      ) : null}
      {pageData.mayPlan ? <SeatForm pageData={pageData} shuttle={shuttle} loads={loads} /> : null}
    </>
  )
  return (
    <div id="riders">
      <Panel padded title={t("riderList")} aside={shuttle?.meeting.title ?? t("wholeEvent")} actions={actions}>
        <FactList rows={rows} />
      </Panel>
    </div>
  )
}
