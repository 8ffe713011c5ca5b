import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { SelectField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { dayAndTime } from "@/lib/kernel/zoned"
import { currentRide } from "@/lib/logistics/buses/rules/boarding"
import type { BoardingMark, LeaderView } from "@/lib/logistics/buses/schema"
import type { BoardingDeed } from "@/lib/logistics/buses/schema/inputs"
import { OfflineFrame } from "../frame"
import { useOffline } from "../use-offline"
import { RideCount } from "./ride-count"

/** The bus leader's phone: who is on board, who is missing, and whom to call. */
export function BusPage() {
  const t = useTranslations("buses")
  const locale = useLocale()
  const offline = useOffline<LeaderView, BoardingDeed>(20_000)
  const [chosen, setChosen] = useState("")
  const { view, pending, record } = offline
  const rides = view?.rides ?? []
  const ride = rides.find(({ key }) => key === chosen) ?? currentRide(rides, offline.now() / 60_000)
  const marks: Record<string, BoardingMark> = { ...ride?.marks }
  for (const { deed } of pending)
    if (deed.runId === ride?.runId && deed.leg === ride.leg)
      for (const id of deed.participationIds) marks[id] = deed.mark
  const describe = ({ participationIds, mark }: BoardingDeed): string =>
    `${listed(
      participationIds.map((id) => view?.people[id]?.name ?? ""),
      locale,
    )} ${t(`marks.${mark}`)}`
  return (
    <OfflineFrame
      offline={offline}
      zone={view?.zone}
      describe={describe}
      title={view ? t("phonePage.of", { bus: view.bus.name }) : t("phonePage.title")}
      lead={view?.bus.plate}
    >
      {view && !ride ? <Callout title={t("phonePage.noRides")} /> : null}
      {view && ride ? (
        <>
          <SelectField
            label={t("phonePage.ride")}
            hint={`${ride.start} → ${ride.end}`}
            value={ride.key}
            onChange={({ target }) => setChosen(target.value)}
          >
            {rides.map(({ key, from, leg, title }) => (
              <option key={key} value={key}>
                {`${dayAndTime(fromMinutes(from), view.zone, locale)} ${t(`legs.${leg}`)} · ${title}`}
              </option>
            ))}
          </SelectField>
          <RideCount
            key={ride.key}
            view={view}
            riders={ride.riders}
            marks={marks}
            onMark={(participationIds, mark) => {
              // The page must not turn to the next ride under a leader who is still counting.
              setChosen(ride.key)
              void record({ runId: ride.runId, leg: ride.leg, participationIds, mark })
            }}
          />
        </>
      ) : null}
      {view?.bus.driverPhone ? (
        <a href={`tel:${view.bus.driverPhone}`} className="self-center py-2 text-blue">
          {t("phonePage.callDriver", { name: view.bus.driverName, phone: view.bus.driverPhone })}
        </a>
      ) : null}
    </OfflineFrame>
  )
}
