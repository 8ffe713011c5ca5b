import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { Callout } from "@/components/ui/panel"
import { ThumbButton } from "@/components/ui/thumb-button"
import { isKnownTrips, type KnownTrips, knownOf, newsSince } from "@/lib/cars/car-accounts/rules/phone"
import type { DriverTrip } from "@/lib/cars/car-accounts/schema/driver"
import { type Phone, useWhen } from "./trip-cards"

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
  const when = useWhen(phone)
  const current = knownOf(trips)
  const [seen, setSeen] = useState(() => seenBefore() ?? current)
  useEffect(() => keepSeen(seen), [seen])
  const finished = trips.filter(({ state }) => state === "DONE").map(({ id }) => id)
  const news = newsSince(seen, current, finished, since)
  if (news.length === 0) return null
  return (
    <Callout
      tone="amber"
      title={t("news")}
      action={<ThumbButton onClick={() => setSeen(current)}>{t("understood")}</ThumbButton>}
    >
      {news.map(({ id, kind, from, who }) => (
        <p key={id} className="m-0">
          {t(`changes.${kind}`, { time: when(from), who })}
        </p>
      ))}
    </Callout>
  )
}
