import { placesInOffice } from "@/lib/core/directory/store/office-list"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { NO_GUEST } from "@/lib/core/people/queries/joinable"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import type { HeardValue } from "../schema/heard"
import type { ToldWords } from "../schema/words"
import { tellPeople } from "./tell-people"

type Message = {
  /** Begins the key of the round: "cars". */
  readonly noun: string
  /** What the message is about, in the place of an event's short title: 用车. */
  readonly topic: string
  readonly personIds: readonly string[]
  readonly words: (locale: Locale, personId: string) => ToldWords
  /** For a change of facts: what each person had heard of them. */
  readonly heard?: (personId: string) => readonly HeardValue[]
  /** The accounts that made the change. Their own people are not told of it. */
  readonly madeBy?: readonly string[]
  /** Who answers for sending it in quiet hours. */
  readonly urgentBy?: string
  /** Whoever is on this event's list, while it is kept, gets the address of their page there. */
  readonly eventId?: string | null
  /** The event whose clerks pass it on, although its readers have left that list. It is the second part of the key. */
  readonly causeEventId?: string
}

/**
 * Puts one message for each of these persons into the outbox, about something that belongs to the office and to no event. The dead
 * and the guests of visits get none. Returns the names of those whom no channel reaches.
 */
export async function tellPersons(tx: Tx, message: Message, now: Date): Promise<string[]> {
  const { noun, topic, personIds, words, heard, madeBy, urgentBy, eventId } = message
  if (personIds.length === 0) return []
  const persons = await tx.person.findMany({
    where: { id: { in: [...personIds] }, death: null, AND: NO_GUEST },
    select: {
      id: true,
      participations: { where: { eventId: eventId ?? "", event: { archivedAt: null } }, select: { id: true } },
    },
  })
  const key = [noun, message.causeEventId, newId()].filter(Boolean).join(":")
  const tellAt = async (listId: string, places: ReadonlyMap<string, string>): Promise<string[]> => {
    const list = await eventFor(THE_PROGRAM, listId, tx)
    if (!list) throw new Error("The event of a place is missing.")
    const personAt = new Map([...places].map(([personId, place]) => [place, personId]))
    const wordsAt = (locale: Locale, place: string): ToldWords => words(locale, personAt.get(place) as string)
    const head = { ...list.event, shortTitle: topic }
    const heardAt = heard && ((place: string) => heard(personAt.get(place) as string))
    const telling = { key, to: [...personAt.keys()], words: wordsAt, heard: heardAt, madeBy, urgentBy }
    return (await tellPeople(tx, head, telling, now)).toCall
  }
  const inEvent = new Map(persons.flatMap(({ id, participations }) => participations.map((place) => [id, place.id])))
  const others = persons.map(({ id }) => id).filter((id) => !inEvent.has(id))
  return [
    ...(eventId && inEvent.size > 0 ? await tellAt(eventId, inEvent) : []),
    ...(others.length > 0 ? await tellAt(OFFICE_ID, await placesInOffice(tx, others)) : []),
  ]
}
