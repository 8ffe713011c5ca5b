import { delegateLanguages } from "@/lib/core/accounts/store/language"
import { makeMissingLinks } from "@/lib/core/accounts/store/link-rows"
import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import type { EventHead } from "@/lib/core/events/schema"
import type { ShortKind } from "@/lib/core/events/schema/notices"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime, shortDay, timeOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { inChunks } from "@/lib/platform/in-chunks"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import type { MailInput } from "../rules/compose"
import { composeMail } from "../rules/compose"
import { ownPageMark } from "../rules/own-page"
import { UNDO_SECONDS } from "../rules/retry"
import { shortDetail, shortLines, shortText } from "../rules/short"
import type { HandWords, LineAudience } from "../schema/by-hand"
import { listByHand, type NewHandMessage } from "./by-hand"
import type { OutgoingMail } from "./outbox"
import { enqueue } from "./outbox"
import { withdrawReplaced } from "./withdraw"

/** From so many people on, messages wait for UNDO_SECONDS. */
const MASS = 20

/** What one person is told. `short`: the kind of its short text, with what only that kind has. */
export type ToldWords = Pick<MailInput, "title" | "body" | "lines"> &
  Partial<Pick<MailInput, "answerBy" | "wantsAnswer">> & {
    /** Lines before `lines` that only a mail has room for. */
    essentials?: readonly string[]
    /** What each of `lines` is about. On a home and the list 待通知, a later line about the same replaces it. One without is never said by name in a group. */
    about?: readonly (string | undefined)[]
    /** For each of `lines`, the minute since the epoch at which that is over. The line then leaves that list. */
    until?: readonly (number | undefined)[]
    /** The same for a message that stands or falls as a whole. */
    whole?: Pick<HandWords, "about" | "until">
    /** Who may read each of `essentials` and then each of `lines` in a group. */
    audience?: readonly (LineAudience | undefined)[]
    /** When it begins, which orders that list. Otherwise the event's next meeting does. */
    due?: Date
    afresh?: HandWords["afresh"]
    personal?: HandWords["personal"]
    wanted?: HandWords["wanted"]
    outset?: HandWords["outset"]
    short?: { kind: ShortKind; gist?: string; at?: Date; where?: string }
  }

type Telling = {
  /** Names the round, its noun first ("duty:…"). Nobody gets two messages for one key. */
  readonly key: string
  readonly keyOf?: (id: string) => string
  /** Participation ids. */
  readonly to: readonly (string | null | undefined)[]
  readonly words: (locale: Locale, id: string) => ToldWords
  /** Who answers for sending it in quiet hours. */
  readonly urgentBy?: string
  /** Begins with each person's second channel, or third …, because the first brought no answer. */
  readonly turn?: number
  /** How many others the round has already. */
  readonly among?: number
  /** What the robot of the group says, where there is one. It must name nobody. */
  readonly toGroup?: string
  /** The letter whose PDF the mails carry. */
  readonly letterId?: string
}

/** Names by the id of the person: of those who get a message, and of those whom no channel reaches. */
export type Addressees = Readonly<Record<"sent" | "toCall", Map<string, string>>>
const listeners = new WeakMap<Tx, Addressees>()

/** Collects everybody who is told in this transaction from now on. */
export function collectAddressees(tx: Tx): Addressees {
  const addressees = { sent: new Map(), toCall: new Map() }
  listeners.set(tx, addressees)
  return addressees
}

/** Puts each of these people among those who get a message, or among those who have to be called. */
export function addAddressees(
  addressees: Addressees,
  { open, people }: Awaited<ReturnType<typeof routedPeople>>,
): void {
  for (const { personId, name, route } of people)
    addressees[hasOpenChannel(open, route) ? "sent" : "toCall"].set(personId, name)
}

function handWordsOf(topic: string, signature: string[], content: ToldWords): Pick<NewHandMessage, "words" | "due"> {
  const { title, body, essentials = [], lines, about, until, short, due, afresh, wantsAnswer, answerBy } = content
  const all = [
    ...essentials.map((text) => ({ text })),
    ...lines.map((text, at) => ({ text, about: about?.[at], until: until?.[at] })),
  ].map((line, at) => ({ ...line, audience: content.audience?.[at] }))
  const isFirst = short?.kind === "plan"
  return {
    due: due ?? short?.at,
    words: {
      topic,
      title,
      body,
      lines: all,
      ...content.whole,
      isFirst,
      afresh,
      outset: content.outset,
      personal: content.personal,
      wanted: content.wanted,
      signature,
      answerBy: wantsAnswer ? (answerBy ?? "") : null,
    },
  }
}

/** A unit gets one message for all the places that it holds. */
const oncePerUnit = <P extends { name: string; isPlaceholder: boolean }>(people: readonly P[]): P[] =>
  people.filter(
    (person) =>
      !person.isPlaceholder ||
      person === people.find(({ name, isPlaceholder }) => isPlaceholder && name === person.name),
  )

/** When a round to so many people begins. An urgent one does not wait. */
export const roundStart = (people: number, now: Date, urgent = false): Date =>
  new Date(now.getTime() + (people >= MASS && !urgent ? UNDO_SECONDS * 1000 : 0))

/**
 * Puts a message to each of these people into the outbox: by their first channel, in their language, with their own page.
 * Those whom no channel reaches go on the list 待通知. Returns the number of new messages, and the names of the latter.
 */
export async function tellPeople(
  tx: Tx,
  event: EventHead,
  { key, keyOf, to, words, urgentBy, turn = 0, among = 0, toGroup, letterId }: Telling,
  now: Date,
): Promise<{ mails: number; reached: number; toCall: string[] }> {
  const { id: eventId, shortTitle, zone, settings } = event
  const { open, people: addressed } = await routedPeople(
    tx,
    eventId,
    to.flatMap((id) => id ?? []),
  )
  const people = oncePerUnit(addressed)
  const reached = people.filter(({ route }) => route.length > 0)
  await makeMissingLinks(
    tx,
    eventId,
    reached.map(({ id }) => id),
  )
  const languageOfPerson = await delegateLanguages(tx, eventId)
  const { name: office } = await officeSettingsOf(tx)
  const contact = `${settings.contactName} ${settings.contactPhone}`.trim()
  const hasLinks = reached.length > 0 && (await loadLinkAddress(tx)) !== null
  const wording = perLanguage((locale) => wordsFor(locale, "notices"))
  const quiet = { zone, ...pick(settings.limits, ["quietFrom", "quietTo"]) }
  const round = {
    kind: key.split(":")[0] ?? "",
    round: key,
    urgentBy,
    nextTryAt: roundStart(people.length + among, now, urgentBy !== undefined),
  }
  const messageTo = ({ id, name, email, phone, route }: (typeof people)[number]): OutgoingMail => {
    const locale = languageOfPerson(id)
    const t = wording(locale)
    const { short: { kind = "other", gist, at, where } = {}, essentials = [], personal, ...common } = words(locale, id)
    const content = { ...common, ...personal }
    const lines = [...essentials, ...content.lines]
    const replyTo = hasLinks ? undefined : contact || office || t("noLink.staff")
    const link = replyTo ? t("noLink.short", { kind, contact: replyTo }) : ownPageMark(id)
    const mail = composeMail(
      {
        answerBy: null,
        wantsAnswer: false,
        ...content,
        lines,
        eventId,
        eventTitle: shortTitle,
        office,
        kind: round.kind,
        to: email,
        name,
        pageOf: id,
        replyTo,
      },
      t,
    )
    const values = {
      name,
      event: shortTitle,
      title: content.title,
      detail: shortDetail(shortLines(content, gist), t, hasLinks),
      // An approved SMS template is Chinese, whatever language its reader has chosen.
      ...(at && { date: shortDay(at, zone, officeLocale()), time: timeOf(at, zone) }),
      ...(where && { place: where }),
    }
    const template = settings.notices.shortTexts[`${kind} ${locale}`] || t(`short.${kind}`)
    const forPhones = route.some((way) => way !== "mail") && {
      phone,
      quiet,
      values,
      shortKind: kind,
      short: shortText(template, { ...values, when: at && dayAndTime(at, zone, locale), where, link }),
    }
    const [channel, ...fallback] = [...route.slice(turn % route.length), ...route.slice(0, turn % route.length)]
    return {
      ...round,
      channel,
      fallback,
      dedupeKey: keyOf?.(id) ?? `${key}:${id}`,
      payload: { ...mail, ...forPhones, letterId },
    }
  }
  if (toGroup && open.has("robot")) {
    const text = `${shortTitle} ${toGroup}`
    await enqueue(
      tx,
      [
        {
          ...round,
          channel: "robot",
          dedupeKey: `robot:${key}`,
          payload: { eventId, quiet, text, short: text, subject: toGroup, to: "", name: "" },
        },
      ],
      now,
    )
  }
  const toCall = people.filter(({ route }) => !hasOpenChannel(open, route))
  const signature = [contact && wording(officeLocale())("meeting.contact", { contact }), office].filter(Boolean)
  const byHand = ({ id }: { id: string }): NewHandMessage => ({
    key: keyOf?.(id) ?? `${key}:${id}`,
    round: key,
    kind: round.kind,
    participationId: id,
    urgent: urgentBy !== undefined,
    ...handWordsOf(shortTitle, signature, words(officeLocale(), id)),
  })
  await withdrawReplaced(tx, { round: key, to: people.map(({ id }) => id) }, (id) => {
    const { about = [], whole } = words(officeLocale(), id)
    return [...about, whole?.about]
  })
  await inChunks(toCall, byHand, (some) => listByHand(tx, some, now))
  const listener = listeners.get(tx)
  if (listener) addAddressees(listener, { open, people })
  return {
    reached: reached.length,
    mails: await inChunks(reached, messageTo, (some) => enqueue(tx, some, now)),
    toCall: toCall.map(({ name }) => name),
  }
}
