import type { Namespace } from "next-intl"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import type { Locale } from "@/lib/kernel/locale"
import { sentenceText } from "@/lib/kernel/sentence"
import { textIn, type Worded } from "@/lib/kernel/worded"
import type { Zone } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { handWords } from "../schema/by-hand"

type StoredFact = {
  part: Namespace
  value: Arrangement | { words: Worded }
  createdAt: Date
  eventId: string
  zone: Zone
}

function wordFact({ part, value, zone }: StoredFact, locale: Locale): string {
  if ("words" in value) return textIn(value.words, locale)
  const { key, values } = value.sentence
  return sentenceText(wordsFor(locale, part), { key, values: { ...values, news: "given" } }, { locale, zone })
}

export const personalCopy: PersonalCopy = {
  NoticeRecipient: async ({ ids, t, stamp, joined }) => {
    const received = await db().noticeRecipient.findMany({
      where: { participationId: { in: ids } },
      include: { notice: { select: { title: true, createdAt: true } } },
    })
    return received.map(({ notice, readAt, participationId }) => {
      const read = readAt ? t("values.read", { time: stamp(readAt, participationId) }) : ""
      return [t("sections.notices"), stamp(notice.createdAt, participationId), joined(notice.title, read)]
    })
  },
  // Rows of the plan hold only the number of a version.
  HeardFact: async ({ ids, t, locale, stamp }) => {
    const facts = await db().$queryRaw<StoredFact[]>`
      SELECT fact.part, fact.value, fact."createdAt", e.id AS "eventId", e.zone
      FROM "HeardFact" fact JOIN "Participation" place ON place.id = fact."participationId" JOIN "Event" e ON e.id = place."eventId"
      WHERE place.id = ANY(${ids}) AND jsonb_typeof(fact.value) = 'object' ORDER BY fact.id`
    return facts.map((fact) => [t("sections.notices"), stamp(fact.createdAt, fact.eventId), wordFact(fact, locale)])
  },
  HandMessage: async ({ ids, t, stamp, joined }) => {
    const messages = await db().handMessage.findMany({
      where: { participationId: { in: ids }, kind: { not: "notice" } },
    })
    return messages.map(({ words, createdAt, participationId }) => {
      const { topic, title } = handWords.parse(words)
      return [t("sections.notices"), stamp(createdAt, participationId), joined(topic, title)]
    })
  },
}
