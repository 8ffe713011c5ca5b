import { z } from "zod"
import { eventFor } from "@/lib/core/events/queries/access"
import { quietMinutesLeft } from "@/lib/core/events/rules/quiet"
import { eventSettings, OFFICE_ID } from "@/lib/core/events/schema"
import { type DueMessages, sendDue } from "@/lib/core/notices/store/send-due"
import type { WaitingReminder } from "@/lib/core/notices/store/withdraw"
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
  readonly isReminder?: boolean
  readonly line: (words: Wording) => string
}

const marks = z.record(z.string(), z.number())
/** Characters of a reason or a result in a message. */
const QUOTED = 200

/** The rounds of messages that hold nothing but reminders, and can therefore be withdrawn. */
export const REMINDER_ROUNDS: readonly string[] = ["follow-up:remind:", "suggestions:remind:"]

/** One message for each person, with the link to their own page. Suggestions have a message of their own. */
function messagesOf(today: string, notices: readonly Notice[]): DueMessages["toPersons"] {
  const withNews = new Set(notices.filter(({ isReminder }) => !isReminder).map(({ to }) => to))
  const nounOf = ({ isOfSuggestion, to }: Notice): string =>
    (isOfSuggestion ? "suggestions" : "follow-up") + (withNews.has(to) ? "" : ":remind")
  return Array.from(groupedBy(notices, nounOf), ([noun, some]) => {
    const isOfSuggestion = some[0]?.isOfSuggestion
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
    return { noun, topic, personIds: [...byPerson.keys()], words }
  })
}

export async function tellAboutItems({ tx, now, today }: Books, notices: readonly Notice[]): Promise<void> {
  await sendDue(tx, { toPersons: messagesOf(today, notices) }, now)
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

/**
 * The steps that nobody has heard of yet, and the reminders that are due. Lamps wait until the quiet hours are over. A `waiting` message
 * with a reminder that no longer holds is outdated, and its other reminders are due again. Null if there is nothing to do.
 */
export async function findDueOfItems(
  books: Books,
  where: Prisma.FollowUpItemWhereInput,
  waiting: readonly WaitingReminder[] = [],
): Promise<DueMessages | null> {
  const { tx, now, today, ownDays, zone } = books
  const items = await wholeItemsWhere(tx, where)
  const unannounced = { announced: false, itemId: { in: items.map(({ id }) => id) } }
  const fresh = new Set(
    (await tx.followUpStep.findMany({ where: unannounced, select: { id: true } })).map(({ id }) => id),
  )
  const rows = await tx.followUpItem.findMany({ where, select: { id: true, remindedAt: true } })
  const marksOf = new Map(rows.map((row) => [row.id, Object.entries(marks.parse(row.remindedAt ?? {}))]))
  const audienceOf = await audiencesOf(books, items)
  const isIn = ({ personId, since, round }: WaitingReminder, item: WholeItem, [mark, at]: [string, number]): boolean =>
    at === since.getTime() && mark.endsWith(personId) && round.startsWith("suggestions") === (item.answerPath !== "")
  const marksWithout = (item: WholeItem, messages: readonly WaitingReminder[]): Record<string, number> =>
    Object.fromEntries(
      marksOf.get(item.id)?.filter((entry) => !messages.some((message) => isIn(message, item, entry))) ?? [],
    )
  const outdated = waiting.filter((message) => {
    const holds = items.flatMap((item) => {
      const own = marksOf.get(item.id)?.filter((entry) => isIn(message, item, entry)) ?? []
      if (own.length === 0) return []
      const due = remindersOf(item, lampOf(item, today, ownDays), audienceOf(item), marksWithout(item, [message]), now)
      return own.map(([mark]) => due.some((reminder) => reminder.mark === mark))
    })
    return holds.length === 0 || holds.includes(false)
  })
  const office = await eventFor(THE_PROGRAM, OFFICE_ID, tx)
  const isQuiet = quietMinutesLeft((office?.event.settings ?? eventSettings.parse({})).limits, zone, now) > 0
  const notices: Notice[] = []
  const changed = new Map<string, Record<string, number>>()
  for (const item of items) {
    const audience = audienceOf(item)
    for (const step of item.steps.filter(({ id }) => fresh.has(id))) {
      const quoted = (step.kind === "close" ? lastReport(item.steps) : step)?.text.slice(0, QUOTED) ?? ""
      const news = (words: Wording) => [toldStep(item, step, words), quoted]
      notices.push(...hearersOf(step, item, audience).map((to) => noticeAbout(item, to, news)))
    }
    const lamp = isQuiet ? null : lampOf(item, today, ownDays)
    const remindedAt = marksWithout(item, outdated)
    const reminders = remindersOf(item, lamp, audience, remindedAt, now)
    if (reminders.length > 0 || Object.keys(remindedAt).length !== marksOf.get(item.id)?.length)
      changed.set(item.id, remindedAt)
    for (const { to, why, mark } of reminders) {
      remindedAt[mark] = now.getTime()
      const news = (words: Wording) =>
        why === "lamp" && lamp
          ? [...toldLamp(item, lamp, words), item.unit]
          : [words.t("mail.helping", { unit: item.unit })]
      notices.push({ ...noticeAbout(item, to, news), isReminder: true })
    }
  }
  const mark = async (): Promise<void> => {
    await tx.followUpStep.updateMany({ where: { id: { in: [...fresh] } }, data: { announced: true } })
    for (const [id, remindedAt] of changed)
      await tx.followUpItem.update({ where: { id }, data: { remindedAt }, select: { id: true } })
  }
  return fresh.size + changed.size + outdated.length > 0
    ? { outdated, mark, toPersons: messagesOf(today, notices) }
    : null
}

/** Sends what is due about items that have just been written, without waiting for the job. */
export async function remindOfItems(books: Books, where: Prisma.FollowUpItemWhereInput): Promise<void> {
  const due = await findDueOfItems(books, where)
  if (due) await sendDue(books.tx, due, books.now)
}
