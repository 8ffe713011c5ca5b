import type { Translator } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import type { PlaceRow } from "../schema/place"
import { owesName } from "./count-places"

/**
 * The reminder for a group chat: each unit that owes a name, once, with the number that it owes. "" when there is none.
 * A place for which the unit has asked for leave is left out, because the next step is the office's.
 */
export function unitReminderText(
  meeting: { title: string; when: string; place: string; contact: string; deadline?: string },
  rows: readonly PlaceRow[],
  t: Translator<"placeholders">,
  locale: Locale,
): string {
  const owed = rows.filter((row) => row.isUnitPlace && owesName(row) && row.request === null)
  if (owed.length === 0) return ""
  const units = [...groupedBy(owed, ({ unit }) => unit)].map(([unit, places]) =>
    t("reminder.unit", { unit, count: places.length }),
  )
  const { title, when, place, contact, deadline } = meeting
  return [
    t("reminder.opening", { title, when: when || "none", place: place || "none" }),
    t("reminder.units", { count: units.length, units: listed(units, locale) }),
    t("reminder.request", { deadline: deadline || "none" }),
    contact && t("reminder.contact", { contact }),
  ]
    .filter(Boolean)
    .join("\n")
}
