import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { CopyContext, PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { fromMinutes } from "@/lib/kernel/interval"
import { textIn, type Worded } from "@/lib/kernel/worded"
import { db } from "@/lib/platform/db"
import { handWords } from "../schema/by-hand"

type StoredFact = { value: Arrangement | { words: Worded }; createdAt: Date; participationId: string }

/** Values that only choose a branch of a message. */
const SWITCHES = ["true", "false", "none"]

function textsOfFact({ value, participationId }: StoredFact, { locale, stamp }: CopyContext): string[] {
  if ("words" in value) return [textIn(value.words, locale)]
  const texts = Object.values(value.sentence.values).filter((text) => typeof text === "string")
  return [
    value.at > 0 ? stamp(fromMinutes(value.at), participationId) : "",
    ...texts.filter((text) => !SWITCHES.includes(text)),
  ]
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
  HeardFact: async (context) => {
    const { ids, t, stamp, joined } = context
    const facts = await db().$queryRaw<StoredFact[]>`
      SELECT value, "createdAt", "participationId" FROM "HeardFact"
      WHERE "participationId" = ANY(${ids}) AND jsonb_typeof(value) = 'object' ORDER BY id`
    return facts.map((fact) => [
      t("sections.notices"),
      stamp(fact.createdAt, fact.participationId),
      joined(...textsOfFact(fact, context)),
    ])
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
