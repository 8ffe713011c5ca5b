import ICAL from "ical.js"
import { tzlib_get_ical_block, tzlib_get_timezones } from "timezones-ical-library"
import type { ZoneDefinition } from "@/lib/kernel/invitation"
import { Recent } from "@/lib/kernel/recent"
import { instantsAt, offsetOf } from "@/lib/kernel/zone-offset"
import type { Zone } from "@/lib/kernel/zoned"

const definitions = new Recent<ZoneDefinition>(50)

/** A zone as calendar files define it (RFC 5545 §3.6.5). One that is newer than the library gets the definition of UTC. */
export function defineZone(zone: Zone): ZoneDefinition {
  const known = definitions.get(zone)
  if (known) return known
  const { timeZone } = new Intl.DateTimeFormat("en", { timeZone: zone }).resolvedOptions()
  const [text = ""] = tzlib_get_ical_block(tzlib_get_timezones().includes(timeZone) ? timeZone : "UTC")
  const rules = new ICAL.Timezone(ICAL.Component.fromString(text))
  const isExactAt = (instant: number): boolean => {
    const offset = offsetOf(instant, zone)
    const wall = ICAL.Time.fromJSDate(new Date(instant + offset), true)
    return instantsAt(instant + offset, zone).length === 1 && rules.utcOffset(wall) * 1000 === offset
  }
  return definitions.set(zone, { zone, id: rules.tzid, text, isExactAt })
}
