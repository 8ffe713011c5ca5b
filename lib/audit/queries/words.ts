import { clockText } from "@/lib/kernel/day-minutes"
import { itemsOf, listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { DEFAULT_ZONE, stampOf } from "@/lib/kernel/zoned"
import { messagesOf, type Words, wordsFor } from "@/lib/platform/messages"
import type { Difference } from "../schema"

/** Where the words of coded values stand, by field. The first place that knows a value counts. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  answer: ["notices.answers"],
  area: ["tasks.areas"],
  areas: ["events.area"],
  category: ["people.category"],
  cause: ["attendance.cause"],
  channels: ["channels.kinds"],
  outcome: ["absences.outcome"],
  standing: ["absences.standing"],
  diet: ["people.diet"],
  evenRule: ["events.customs.evenRule"],
  format: ["documents.format"],
  gate: ["readiness.gates"],
  kind: ["documents.kind", "tasks.kinds", "people.kind", "meetings.kinds"],
  method: ["lateChange.methods"],
  openDays: ["venues.booking.openDaysOf"],
  priority: ["tasks.priorities"],
  role: ["shell.roles"],
  sex: ["people.sex"],
  status: ["tasks.statuses", "releases.status", "publish.status", "bookings.status"],
  strokeRule: ["events.customs.strokeRule"],
  strokeTie: ["events.customs.strokeTie"],
  twoPersonRule: ["events.customs.twoPersonRule"],
  zone: ["events.zone"],
}

/** Fields whose own names are codes or days ("severities.room_taken"), with the words of the name and of the value. */
const KEYED: Readonly<Record<string, { name: string; value: string }>> = {
  severities: { name: "findings.titles", value: "rules.severity" },
  kindNames: { name: "meetings.kinds", value: "" },
  settings: { name: "seating.fields", value: "seating.fields" },
  localQuorum: { name: "attendance.body", value: "attendance.share" },
  ownDays: { name: "", value: "audit.ownDays" },
}

/** Stored as minutes after midnight. */
const CLOCKS = new Set(["opensAt", "closesAt", "dayFrom", "dayTo"])
const INSTANT = /^\d{4}-\d{2}-\d{2}T[\d:.]+Z$/

/** The text at a path of the messages, also of a group with a label. Null when there is none. */
function textAt(words: Words, path: readonly string[]): string | null {
  const found = path.reduce<string | Words | undefined>(
    (at, key) => (typeof at === "object" && Object.hasOwn(at, key) ? at[key] : undefined),
    words,
  )
  if (typeof found === "string") return found
  return typeof found?.label === "string" ? found.label : null
}

/** Writes entries of the audit log for readers of a language: words instead of the codes and keys that are stored. */
export function auditWords(locale: Locale) {
  const words = messagesOf(locale)
  const t = wordsFor(locale, "audit")
  const at = (place: string, key: string): string | null => textAt(words, [...place.split("."), key])

  function field(name: string): string | null {
    // The whole entry is one list.
    if (name === "") return t("column.change")
    const path = name.split(".")
    const [group = "", last = ""] = [path[0], path.at(-1)]
    const keyed = path.length > 1 ? KEYED[group] : undefined
    if (keyed) return keyed.name === "" ? last : at(keyed.name, last)
    return at("audit.fields", last) ?? at("people.fields", last) ?? at("readiness.limits", last)
  }

  function valueText(name: string, value: string): string {
    const path = name.split(".")
    const [group = "", last = ""] = [path[0], path.at(-1) ?? ""]
    if (INSTANT.test(value)) return stampOf(new Date(value), DEFAULT_ZONE)
    if (CLOCKS.has(last) && /^\d+$/.test(value)) return clockText(Number(value))
    const keyed = path.length > 1 ? KEYED[group]?.value : undefined
    const places = keyed ? [keyed, `${keyed}.${last}`] : (VALUES[last] ?? [])
    return [...places, "audit.values"].map((place) => at(place, value)).find((text) => text !== null) ?? value
  }

  const text = (name: string, value: string): string =>
    listed(
      itemsOf(value).map((item) => valueText(name, item)),
      locale,
    )

  return {
    actor: (name: string): string => at("audit.actors", name) ?? name,
    /** "meeting.move" → 移动会议 */
    action(action: string): string {
      const whole = at("audit.actions", action.replaceAll(".", "_"))
      if (whole) return whole
      const [noun = "", verb = ""] = action.split(".")
      const n = at("audit.nouns", noun)
      const v = at("audit.verbs", verb)
      return n && v ? t("nounVerb", { noun: n, verb: v }) : (n ?? action)
    },
    noun: (noun: string): string => at("audit.nouns", noun) ?? noun,
    /** What changed, without the fields that only the program reads. */
    changes: (differences: readonly Difference[]): Difference[] =>
      differences.flatMap(({ field: name, before, after }) => {
        const label = field(name)
        return label === null ? [] : [{ field: label, before: text(name, before), after: text(name, after) }]
      }),
  }
}
