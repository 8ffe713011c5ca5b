import { useLocale, useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { Callout } from "@/components/ui/panel"
import { ThumbButton } from "@/components/ui/thumb-button"
import { isKnownTrips, type KnownTrips, knownOf, newsSince, withRead } from "@/lib/cars/car-accounts/rules/phone"
import type { DriverTrip } from "@/lib/cars/car-accounts/schema/driver"
import { groupedBy } from "@/lib/kernel/grouped"
import { clauses, itemsOf, listed } from "@/lib/kernel/listed"
import { type Phone, useWhen } from "./trip-cards"

/** So many riders name a trip. */
const NAMED = 3

const key = (): string => `huiwu-seen ${location.pathname}`

function seenBefore(): KnownTrips | undefined {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key()) ?? "null")
    return isKnownTrips(stored) ? stored : undefined
  } catch {
    return undefined
  }
}

function keepSeen(seen: KnownTrips): void {
  try {
    localStorage.setItem(key(), JSON.stringify(seen))
  } catch {
    // Without storage, changes are shown only while the page stays open.
  }
}

/** 有变动: how the trips differ from those that the driver last acknowledged on this phone. */
export function TripNews({ trips, phone, since }: { trips: readonly DriverTrip[]; phone: Phone; since: number }) {
  const t = useTranslations("carAccounts.phone")
  const locale = useLocale()
  const when = useWhen(phone)
  const current = knownOf(trips)
  const [seen, setSeen] = useState(() => seenBefore() ?? current)
  useEffect(() => setSeen((known) => withRead(known, knownOf(trips))), [trips])
  useEffect(() => keepSeen(seen), [seen])
  const finished = trips.filter(({ state }) => state === "DONE").map(({ id }) => id)
  const news = newsSince(seen, current, finished, since)
  if (news.length === 0) return null
  const wordsOf = ({ kind, from, was, who, riders, otherCar }: (typeof news)[number]): string => {
    const time = when(from)
    const names = itemsOf(who)
    const some = listed(names.slice(0, NAMED), locale)
    const trip = t(`changes.${kind}`, {
      time,
      was: when(was),
      who: names.length > NAMED ? t("changes.andOthers", { who: some }) : some,
    })
    if (kind === "changed") return trip
    const alike = [...groupedBy(riders, (rider) => `${rider.kind} ${rider.at}`).values()]
    const changes = alike.flatMap(([first, ...others]) => {
      if (!first) return []
      const whose = listed(
        [first, ...others].map((rider) => rider.who),
        locale,
      )
      return first.at === null
        ? t("riderChanges.gone", { who: whose })
        : t(`riderChanges.${first.kind}`, { who: whose, time: when(first.at) })
    })
    const details = clauses([...changes, otherCar ? t("riderChanges.otherCar") : ""], locale)
    return details ? t("changes.detailed", { trip, details }) : trip
  }
  return (
    <Callout
      tone="amber"
      title={t("news")}
      action={<ThumbButton onClick={() => setSeen(current)}>{t("understood")}</ThumbButton>}
    >
      {news.map((change) => (
        <p key={change.id} className="m-0">
          {wordsOf(change)}
        </p>
      ))}
    </Callout>
  )
}
