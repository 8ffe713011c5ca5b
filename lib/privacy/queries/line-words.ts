import type { Say } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import { stampOf } from "@/lib/kernel/zoned"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { WholePerson } from "./person"

/** One line of the copy: where it belongs, what it is, and what is kept. */
export type HeldLine = readonly [section: string, item: string, value: string]

export type LineWords = {
  readonly t: Say<"privacy">
  readonly locale: Locale
  /** A time in the zone of an event, which is named by its id or by the person's place in it; else in the office's zone. */
  readonly stamp: (at: Date, eventOrPlace?: string | null) => string
  /** The parts that are not empty, as one value. */
  readonly joined: (...parts: string[]) => string
}

/** How the lines of a person's copy are worded. */
export async function lineWords({ participations }: WholePerson, locale: Locale): Promise<LineWords> {
  const t = wordsFor(locale, "privacy")
  const office = await officeSettingsOf()
  const places = await db().participation.findMany({
    where: { id: { in: participations.map(({ id }) => id) } },
    select: { id: true, eventId: true, event: { select: { zone: true } } },
  })
  const zones = new Map(places.flatMap(({ id, eventId, event }) => [id, eventId].map((key) => [key, event.zone])))
  return {
    t,
    locale,
    stamp: (at, eventOrPlace) => stampOf(at, zones.get(eventOrPlace ?? "") ?? office.zone),
    joined: (...parts) => parts.filter(Boolean).join(t("values.comma")),
  }
}
