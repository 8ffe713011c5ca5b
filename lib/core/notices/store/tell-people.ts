import { addSeconds } from "date-fns"
import { makeMissingLinks } from "@/lib/core/accounts/store/link-rows"
import { routedPeople } from "@/lib/core/channels/queries"
import { hasOpenChannel } from "@/lib/core/channels/rules"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { inChunks } from "@/lib/platform/in-chunks"
import { loadMailMarker, loadMailWriter, loadSignature, type MessageHead, quietHoursOf } from "../queries/mail-writer"
import { loadMakerIds } from "../queries/makers"
import { UNDO_SECONDS } from "../rules/retry"
import type { HandWords } from "../schema/by-hand"
import { type HeardValue, PLAN_PART } from "../schema/heard"
import type { ToldWords } from "../schema/words"
import { listByHand, type NewHandMessage } from "./by-hand"
import { recordHeard } from "./heard"
import { markKnown, prolongEarlier } from "./known"
import type { OutgoingMail } from "./outbox"
import { enqueue } from "./outbox"
import { withoutAlreadyTold } from "./tell-once"
import { withdrawReplaced } from "./withdraw"

/** From so many people on, messages wait for UNDO_SECONDS. */
const MASS = 20
/** A round to more people than this leaves after smaller ones, and is left to the worker to word if it has a `head`. */
const SMALL_ROUND = 50

type Telling = {
  /** Names the round, its noun first ("duty:…"). Nobody gets two messages for one key. */
  readonly key: string
  readonly keyOf?: (id: string) => string
  /** Participation ids. */
  readonly to: readonly (string | null | undefined)[]
  readonly words: (locale: Locale, id: string) => ToldWords
  /** For a change of facts: what each person had heard of them. The message is then worded anew when it is read or sent. */
  readonly heard?: (id: string) => readonly HeardValue[]
  /** With `heard`: the part of `words` that is quick to find, which is all that a large round stores. */
  readonly head?: (locale: Locale, id: string) => MessageHead
  /** The accounts that made the change. Their own people are not told of it. */
  readonly madeBy?: readonly string[]
  /** Who answers for sending it in quiet hours. */
  readonly urgentBy?: string
  /** Holds the messages back, so that later changes of the same facts join them. */
  readonly waitSeconds?: number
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

/** Collects everybody who is told in this transaction from the first call on. */
export function collectAddressees(tx: Tx): Addressees {
  const addressees = listeners.get(tx) ?? { sent: new Map(), toCall: new Map() }
  listeners.set(tx, addressees)
  return addressees
}

/** Puts each of these people among those who get a message, or among those who have to be called. */
function addAddressees(addressees: Addressees, { open, people }: Awaited<ReturnType<typeof routedPeople>>): void {
  for (const { personId, name, route } of people)
    addressees[hasOpenChannel(open, route) ? "sent" : "toCall"].set(personId, name)
}

/** A derived message keeps no text, and lapses when the last of its facts is over. */
function storedText(
  { body, essentials = [], lines, about, until = [] }: ToldWords,
  isDerived: boolean,
): Partial<HandWords> {
  const last = Math.max(...until.map((minute) => minute ?? Infinity))
  if (isDerived) return { isDerived, until: Number.isFinite(last) ? last : undefined }
  const own = lines.map((text, at) => ({ text, about: about?.[at], until: until[at] }))
  return { body, lines: [...essentials.map((text) => ({ text })), ...own] }
}

const handWordsOf = (content: ToldWords, isDerived: boolean): NewHandMessage["words"] => ({
  ...pick(content, ["title", "fullText", "wanted"]),
  ...storedText(content, isDerived),
  ...content.whole,
  isFirst: content.short?.kind === "plan",
  answerBy: content.wantsAnswer ? (content.answerBy ?? "") : null,
})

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
  telling: Telling,
  now: Date,
): Promise<{ mails: number; reached: number; toCall: string[] }> {
  const { key, keyOf, to, words, heard, head, madeBy, urgentBy, toGroup, letterId } = telling
  const { turn = 0, among = 0, waitSeconds = 0 } = telling
  const { id: eventId, shortTitle } = event
  const { open, people: addressed } = await routedPeople(
    tx,
    eventId,
    to.flatMap((id) => id ?? []),
  )
  const makerIds = await loadMakerIds(
    tx,
    eventId,
    addressed.map(({ id }) => id),
    madeBy ?? [],
  )
  const makers = addressed.filter(({ id }) => makerIds.has(id))
  const readers = oncePerUnit(addressed).filter((person) => !makers.includes(person))
  const people = await withoutAlreadyTold(tx, eventId, key, readers)
  const ownFacts = makers.flatMap(({ id, personId }) =>
    (heard?.(id) ?? []).map((fact) => ({ ...fact, personId, eventId })),
  )
  await markKnown(
    tx,
    ownFacts.filter(({ part }) => part !== PLAN_PART),
    now,
  )
  if (people.length === 0 && readers.length > 0) return { reached: 0, mails: 0, toCall: [] }
  const reached = people.filter(({ route }) => route.length > 0)
  await makeMissingLinks(
    tx,
    eventId,
    reached.map(({ id }) => id),
  )
  const writeMail = await loadMailWriter(tx, event, heard && now)
  const isBulk = reached.length > SMALL_ROUND
  const markMail = head && isBulk && (await loadMailMarker(tx, event))
  const quiet = quietHoursOf(event)
  const round = {
    kind: key.split(":")[0] ?? "",
    round: key,
    urgentBy,
    nextTryAt: addSeconds(roundStart(people.length + among, now, urgentBy !== undefined), waitSeconds),
  }
  const messageTo = (person: (typeof people)[number]): OutgoingMail => {
    const { id, route } = person
    const [channel, ...fallback] = [...route.slice(turn % route.length), ...route.slice(0, turn % route.length)]
    const mail = markMail
      ? markMail(person, (locale) => head(locale, id))
      : writeMail(person, round.kind, (locale) => words(locale, id))
    return {
      ...round,
      channel,
      fallback,
      isBulk,
      dedupeKey: keyOf?.(id) ?? `${key}:${id}`,
      payload: { ...mail, letterId },
    }
  }
  if (toGroup && open.has("robot")) {
    const text = `${shortTitle} ${toGroup}`
    const content = { locale: officeLocale(), title: shortTitle, body: toGroup }
    await enqueue(
      tx,
      [
        {
          ...round,
          channel: "robot",
          dedupeKey: `robot:${key}`,
          payload: { eventId, quiet, text, content, short: text, subject: toGroup, to: "", name: "" },
        },
      ],
      now,
    )
  }
  const toCall = people.filter(({ route }) => !hasOpenChannel(open, route))
  const signature = await loadSignature(tx, event)
  const byHand = ({ id }: { id: string }): NewHandMessage => {
    const content = words(officeLocale(), id)
    return {
      key: keyOf?.(id) ?? `${key}:${id}`,
      round: key,
      kind: round.kind,
      participationId: id,
      urgent: urgentBy !== undefined,
      due: content.due ?? content.short?.at,
      words: { ...handWordsOf(content, heard !== undefined), topic: shortTitle, signature },
    }
  }
  if (heard)
    await recordHeard(
      tx,
      key,
      people.map(({ id }) => [id, heard(id)] as const),
      now,
    )
  else
    await withdrawReplaced(tx, { round: key, to: people.map(({ id }) => id) }, (id) => {
      const { about = [], whole } = words(officeLocale(), id)
      return [...about, whole?.about]
    })
  await inChunks(toCall, byHand, (some) => listByHand(tx, some, now))
  if (heard && toCall.length > 0 && round.kind !== "notice") await prolongEarlier(tx, key, now)
  const listener = listeners.get(tx)
  if (listener) addAddressees(listener, { open, people: [...people] })
  return {
    reached: reached.length,
    mails: await inChunks(reached, messageTo, (some) => enqueue(tx, some, now)),
    toCall: toCall.map(({ name }) => name),
  }
}
