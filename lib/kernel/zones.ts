/** The time zones offered in forms. Any other zone the machine knows is accepted too. */
export const ZONES: readonly string[] = [
  "Asia/Shanghai",
  "Asia/Urumqi",
  "Asia/Hong_Kong",
  "Asia/Macau",
  "Asia/Taipei",
  "Asia/Singapore",
  "UTC",
]

/** True when the machine knows a time zone of this name. */
export function knownZone(zone: string): boolean {
  if (ZONES.includes(zone)) return true
  try {
    return new Intl.DateTimeFormat("en", { timeZone: zone }).resolvedOptions().timeZone.length > 0
  } catch {
    return false
  }
}
