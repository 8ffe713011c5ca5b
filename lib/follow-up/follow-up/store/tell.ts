import { z } from "zod"
import { eventFor } from "@/lib/core/events/queries/access"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import { eventSettings, OFFICE_ID } from "@/lib/core/events/schema"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import type { Prisma } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { wholeItemsWhere } from "../queries/items"
import { type Lamp, lampOf } from "../rules/lamp"
import { type Audience, hearersOf, remindersOf } from "../rules/reminders"
import { suggestionLampText, suggestionStepText, suggestionText } from "../rules/suggestion-words"
import { dayText, lampText, lastReport, numberText, stepText, type Wording } from "../rules/words"
import type { ShownStep, WholeItem } from "../schema/item"
import type { Books } from "./books"

/** One line of a message to a person. */
export type Notice = {
  readonly to: string
  readonly itemId?: string
  readonly isOfSuggestion?: boolean
  readonly line: (words: Wording) => string
}

const marks = z.record(z.string(), z.number())
/** Characters of a reason or a result in a message. */
const QUOTED = 200

/** Puts one message for each person into the outbox, with the link to their own page. Suggestions have a message of their own. */
export async function tellAboutItems({ tx, now, today }: Books, notices: readonly Notice[]): Promise<void> {
  for (const [isOfSuggestion, some] of groupedBy(notices, (notice) => notice.isOfSuggestion ?? false)) {
    const byPerson = groupedBy(some, ({ to }) => to)
    const mail = isOfSuggestion ? "ofSuggestion" : "mail"
    const words = (locale: Locale, personId: string) => {
      const t = wordsFor(locale, "followUp")
      const items = new Map(byPerson.get(personId)?.map(({ line, itemId }) => [line({ t, locale, today }), itemId]))
      return {
        title: t(`${mail}.title`),
        body: t(`${mail}.body`),
        lines: [...items.keys()],
        about: [...items.values()],
      }
    }
    const topic = wordsFor(officeLocale(), "followUp")(isOfSuggestion ? "ofSuggestion.word" : "word")
    const noun = isOfSuggestion ? "suggestions" : "follow-up"
    await tellPersons(tx, { noun, topic, personIds: [...byPerson.keys()], words }, now)
  }
}

/** A line about an item: what is new, and what its deadline is. */
export const noticeAbout = (item: WholeItem, to: string, news: (words: Wording) => readonly string[]): Notice => ({
  to,
  itemId: item.id,
  isOfSuggestion: item.answerPath !== "",
  line: (words) =>
    [
      item.answerPath ? suggestionText(item) : `${numberText(item, words.t)} ${item.title}`,
      ...news(words),
      item.endedOn === null &&
        words.t(item.answerPath ? "ofSuggestion.due" : "mail.due", { day: dayText(item.due, words) }),
    ]
      .filter(Boolean)
      .join(" · "),
})

const toldStep = (item: WholeItem, step: ShownStep, words: Wording): string =>
  item.answerPath
    ? suggestionStepText(step, item, words)
    : stepText(step, item.steps.slice(0, item.steps.indexOf(step)), words)

const toldLamp = (item: WholeItem, lamp: Lamp, words: Wording): string[] =>
  item.answerPath ? [suggestionLampText(lamp, words)] : [words.t(`colours.${lamp.colour}`), lampText(lamp, words.t)]

/** Whoever still works on an item hears that it is deleted. */
export const deletionNotices = (item: WholeItem, { doers, helpers }: Audience, today: string): Notice[] =>
  (item.endedOn === null ? [...doers, ...helpers] : []).map((to) =>
    noticeAbout({ ...item, endedOn: today }, to, ({ t }) => [t("mail.deleted")]),
  )

/** Whoever heard of a step hears that it is taken out, and how the item stands `after` that. */
export function removalNotices(item: WholeItem, step: ShownStep, after: WholeItem, audience: Audience): Notice[] {
  return hearersOf(step, item, audience).map((to) =>
    noticeAbout(after, to, (words) => [words.t("mail.takenBack", { step: toldStep(item, step, words) })]),
  )
}

/** Returns who is told about each of these items. */
export async function audiencesOf({ tx }: Books, items: readonly WholeItem[]): Promise<(item: WholeItem) => Audience> {
  const unitIds = items.flatMap(({ unitId, helpers }) => [unitId, ...helpers.flatMap((helper) => helper.unitId ?? [])])
  const units = await tx.unit.findMany({ where: { id: { in: [...new Set(unitIds)] } } })
  const users = await tx.user.findMany({ where: { disabledAt: null }, select: { id: true, personId: true } })
  const personOf = new Map<string | null, string | null>([
    ...units.map(({ id, liaisonId }) => [id, liaisonId] as const),
    ...users.map(({ id, personId }) => [id, personId] as const),
  ])
  const known = (...ids: (string | null | undefined)[]): string[] => [...new Set(ids.flatMap((id) => id ?? []))]
  return (item) => ({
    doers: known(item.ownerGone ? null : item.ownerId, personOf.get(item.unitId)),
    helpers: known(
      ...item.helpers
        .filter(({ answeredOn }) => !answeredOn)
        .map(({ personId, unitId }) => personId ?? personOf.get(unitId)),
    ),
    supervisor: known(personOf.get(item.supervisorId)),
    asker: known(item.askerId),
  })
}

/** Tells of the steps that nobody has heard of yet, and sends the reminders that are due. Lamps wait until the quiet hours are over. */
export async function remindOfItems(books: Books, where: Prisma.FollowUpItemWhereInput): Promise<void> {
  const { tx, now, today, ownDays, zone } = books
  const items = await wholeItemsWhere(tx, where)
  if (items.length === 0) return
  const fresh = await tx.followUpStep.updateManyAndReturn({
    where: { announced: false, itemId: { in: items.map(({ id }) => id) } },
    data: { announced: true },
    select: { id: true },
  })
  const isFresh = new Set(fresh.map(({ id }) => id))
  const toldOf = new Map(
    (await tx.followUpItem.findMany({ where, select: { id: true, told: true } })).map((row) => [row.id, row.told]),
  )
  const audienceOf = await audiencesOf(books, items)
  const office = await eventFor(THE_PROGRAM, OFFICE_ID, tx)
  const isQuiet = quietMinutesLeft((office?.event.settings ?? eventSettings.parse({})).limits, zone, now) > 0
  const notices: Notice[] = []
  for (const item of items) {
    const audience = audienceOf(item)
    for (const step of item.steps) {
      const quoted = (step.kind === "close" ? lastReport(item.steps) : step)?.text.slice(0, QUOTED) ?? ""
      const news = (words: Wording) => [toldStep(item, step, words), quoted]
      if (isFresh.has(step.id))
        notices.push(...hearersOf(step, item, audience).map((to) => noticeAbout(item, to, news)))
    }
    const lamp = isQuiet ? null : lampOf(item, today, ownDays)
    const toldAt = marks.parse(toldOf.get(item.id) ?? {})
    const reminders = remindersOf(item, lamp, audience, toldAt, now)
    for (const { to, why, mark } of reminders) {
      toldAt[mark] = now.getTime()
      const news = (words: Wording) =>
        why === "lamp" && lamp
          ? [...toldLamp(item, lamp, words), item.unit]
          : [words.t("mail.helping", { unit: item.unit })]
      notices.push(noticeAbout(item, to, news))
    }
    if (reminders.length > 0)
      await tx.followUpItem.update({ where: { id: item.id }, data: { told: toldAt }, select: { id: true } })
  }
  await tellAboutItems(books, notices)
}
