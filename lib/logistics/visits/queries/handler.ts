import type { EventHead } from "@/lib/core/events/schema"

/**
 * Whom guests and drivers ring, with the number: the handler, if one is typed beside the name, and else the event's contact. Null when
 * neither was entered.
 */
export function handlerToRing({ settings }: EventHead, name: string): string | null {
  if (/\d{5}/.test(name)) return name
  return settings.contactPhone ? `${settings.contactName} ${settings.contactPhone}`.trim() : null
}
