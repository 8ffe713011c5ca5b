import type { Translator } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"

/** Somebody who owes a reply, or a unit that owes `owedNames`. */
export type Owing = { readonly id: string; readonly name: string; readonly owedNames: number }

/** What the sender sees before a reminder leaves. `title`: of the notice, or null for the plan. The rest is "" where it is unknown. */
export type ReminderPreview = Readonly<Record<"event" | "when" | "place" | "deadline" | "contact", string>> & {
  readonly title: string | null
  readonly owing: readonly Owing[]
  /** Their first notice has not left yet, so they begin unticked. */
  readonly unsentIds?: readonly string[]
}

/** Title and text of a reminder of a notice, or of the event's plan. It names no version, because people were sent different ones. */
export const reminderWords = (
  title: string,
  isForUnit: boolean,
  t: Translator<"notices">,
): { title: string; body: string } => ({
  title: t(isForUnit ? "reminder.unitTitle" : "reminder.title", { title }),
  body: t(isForUnit ? "reminder.unitBody" : "reminder.body", { title }),
})

/** The reminder for a group chat, which names everybody who is `owing`. */
export function groupReminderText(preview: ReminderPreview, t: Translator<"notices">, locale: Locale): string {
  const { event, title, when, place, deadline, contact, owing } = preview
  const people = owing.filter(({ owedNames }) => owedNames === 0).map(({ name }) => name)
  const names = listed(people, locale)
  const units = owing
    .filter(({ owedNames }) => owedNames > 0)
    .map(({ name, owedNames }) => t("reminder.group.unit", { unit: name, count: owedNames }))
  if (units.length === 0) return t("reminder.forGroup", { event, title: title ?? t("reminder.plan"), names })
  return [
    t("reminder.group.opening", { title: event, when: when || "none", place: place || "none" }),
    names && t("reminder.group.people", { names }),
    t("reminder.group.units", { count: units.length, units: listed(units, locale) }),
    t("reminder.group.request", { deadline: deadline || "none" }),
    contact && t("reminder.group.contact", { contact }),
  ]
    .filter(Boolean)
    .join("\n")
}
