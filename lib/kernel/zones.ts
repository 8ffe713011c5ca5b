const validated = new Set<string>()

/** True when the machine knows a time zone of this name. */
export function knownZone(zone: string): boolean {
  if (validated.has(zone.toLowerCase())) return true
  try {
    new Intl.DateTimeFormat("en", { timeZone: zone }).resolvedOptions()
  } catch {
    return false
  }
  // Settings are validated on every read, and creating a formatter is slow.
  validated.add(zone.toLowerCase())
  return true
}
