import type { Say } from "next-intl"
import { channelOrder } from "@/lib/channels/schema"
import { seatWords } from "@/lib/itineraries/rules/change-words"
import { entriesFormat } from "@/lib/itineraries/schema/itinerary"
import type { DelegateActor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { DEFAULT_ZONE, stampOf } from "@/lib/kernel/zoned"
import { listedPeople } from "@/lib/people/queries/participants"
import { fieldText } from "@/lib/people/rules/field-text"
import { maskedPhone } from "@/lib/people/rules/masked-phone"
import { FIELD_NAMES, fieldOf } from "@/lib/people/schema/fields"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { replyText } from "@/lib/units/rules/replies"
import { callResult, unitReply } from "@/lib/units/schema"
import type { HandedOutCopy } from "../schema"
import { handOutsAbout } from "./hand-outs"
import type { WholePerson } from "./person"

/** One line of the copy: where it belongs, what it is, and what is kept. */
export type HeldLine = readonly [section: string, item: string, value: string]

const stamp = (at: Date): string => stampOf(at, DEFAULT_ZONE)

type Words = { readonly t: Say<"privacy">; readonly locale: Locale }

/**
 * Everything the product keeps about a person, as lines to read. `copyText`: a file or print in words. Callers check permissions
 * (wholePersonFor).
 */
export async function heldAbout(
  person: WholePerson,
  locale: Locale,
  copyText: (copy: HandedOutCopy) => string,
): Promise<HeldLine[]> {
  const words: Words = { t: wordsFor(locale, "privacy"), locale }
  const ids = person.participations.map(({ id }) => id)
  const copies = (await handOutsAbout(ids)).map(
    (copy): HeldLine => [words.t("sections.copies"), stamp(copy.at), `${copy.who} ${copyText(copy)}`],
  )
  const parts = [
    detailsOf(person, words),
    scheduleOf(ids, words),
    answersOf(ids, words),
    othersOf(person, words),
    attendanceHeld(person, words),
    dutyHeld(ids, words),
    contactHeld(ids, words),
  ]
  return [...(await Promise.all(parts)).flat(), ...copies]
}

/**
 * The same for the delegate behind a personal link: what belongs to this event only, and the phone masked, because a link can
 * reach others.
 */
export async function heldForDelegate(
  { participationId, eventId, name }: DelegateActor,
  locale: Locale,
  copyText: (copy: HandedOutCopy) => string,
): Promise<HeldLine[]> {
  const phone = wordsFor(locale, "people")("fields.phone")
  const person = { personId: "", name, participations: [{ id: participationId, eventId }] }
  const lines = await heldAbout(person, locale, copyText)
  return lines.map((line) => (line[1] === phone ? [line[0], phone, maskedPhone(line[2])] : line))
}

/** The person's own fields once, then those of each event. */
async function detailsOf({ participations }: WholePerson, { t, locale }: Words): Promise<HeldLine[]> {
  const people = wordsFor(locale, "people")
  const events = await db().event.findMany({
    where: { id: { in: participations.map(({ eventId }) => eventId) } },
    select: { id: true, shortTitle: true },
  })
  const titles = new Map(events.map(({ id, shortTitle }) => [id, shortTitle]))
  const lines: HeldLine[] = []
  for (const [index, { id, eventId }] of participations.entries()) {
    const [listed] = await listedPeople(eventId, db(), [id])
    if (!listed) continue
    for (const field of FIELD_NAMES) {
      const own = fieldOf(field).owner === "person"
      const text = fieldText(field, listed[field], people)
      if (text === "" || (own && index > 0)) continue
      const section = own ? t("sections.details") : `${t("sections.events")} ${titles.get(eventId) ?? ""}`
      lines.push([section, people(`fields.${field}`), text])
    }
  }
  return lines.sort(([a], [b]) => Number(b === t("sections.details")) - Number(a === t("sections.details")))
}

/** What the newest published version of each event says of the person. */
async function scheduleOf(ids: readonly string[], { t, locale }: Words): Promise<HeldLine[]> {
  const seats = wordsFor(locale, "changes")
  const rows = await db().itinerary.findMany({
    where: { participationId: { in: [...ids] }, version: { number: { not: null } } },
    orderBy: { version: { number: "desc" } },
    distinct: ["participationId"],
    select: { entries: true, version: { select: { event: { select: { zone: true } } } } },
  })
  return rows.flatMap(({ entries, version }) =>
    entriesFormat
      .open(entries)
      .filter((entry) => !entry.removed)
      .map((entry): HeldLine => {
        const value = [entry.title, entry.room, entry.seat ? seatWords(entry.seat, seats) : ""]
          .filter((text) => text !== "")
          .join("，")
        return [t("sections.schedule"), stampOf(new Date(entry.startsAt), version.event.zone), value]
      }),
  )
}

/** Notices with their answers, and leave. */
async function answersOf(ids: readonly string[], { t, locale }: Words): Promise<HeldLine[]> {
  const answers = wordsFor(locale, "notices")
  const where = { participationId: { in: [...ids] } }
  const [notices, said] = await Promise.all([
    db().noticeRecipient.findMany({ where, include: { notice: { select: { title: true, createdAt: true } } } }),
    db().presence.findMany({ where, orderBy: { saidAt: "asc" } }),
  ])
  return [
    ...notices.map(({ notice, readAt }): HeldLine => {
      const read = readAt ? t("values.read", { time: stamp(readAt) }) : ""
      return [t("sections.notices"), stamp(notice.createdAt), [notice.title, read].filter(Boolean).join("，")]
    }),
    ...said.map(({ saidAt, answer, reason, substituteName, substitutePost, substitutePhone }): HeldLine => {
      const answered = t("values.answered", { answer: messageOfData(answers, `answers.${answer}`) })
      const told = [answered, reason, substituteName, substitutePost, substitutePhone]
      return [t("sections.leave"), stamp(saidAt), told.filter((text) => text !== "").join("，")]
    }),
  ]
}

/** Bookings, seats of earlier sessions, and links. */
async function othersOf({ personId, participations }: WholePerson, { t }: Words): Promise<HeldLine[]> {
  const [bookings, history, links] = await Promise.all([
    db().booking.findMany({ where: { people: { some: { personId } } }, orderBy: { startsAt: "asc" } }),
    db().seatHistory.findMany({ where: { personId }, orderBy: [{ term: "asc" }, { session: "asc" }] }),
    db().personalLink.findMany({ where: { participationId: { in: participations.map(({ id }) => id) } } }),
  ])
  return [
    ...bookings.map(({ startsAt, title }): HeldLine => [t("sections.bookings"), stamp(startsAt), title]),
    ...history.map(
      ({ term, session, row, rows }): HeldLine => [
        t("sections.history"),
        `${term} ${session}`,
        t("values.row", { row, rows }),
      ],
    ),
    ...links.map(({ createdAt, lastOpenedAt, revokedAt }): HeldLine => {
      const opened = lastOpenedAt ? t("values.opened", { time: stamp(lastOpenedAt) }) : t("values.neverOpened")
      return [t("sections.links"), stamp(createdAt), revokedAt ? `${opened}，${t("values.revoked")}` : opened]
    }),
  ]
}

/** Entries of registers, attendance entered by hand, changes of mandate, and what was decided about absences. */
async function attendanceHeld({ personId, participations }: WholePerson, { t, locale }: Words): Promise<HeldLine[]> {
  const where = { participationId: { in: participations.map(({ id }) => id) } }
  const [entries, mandates, entered, decisions] = await Promise.all([
    db().registerEntry.findMany({ where, orderBy: { at: "asc" } }),
    db().mandateChange.findMany({ where }),
    db().enteredAttendance.findMany({ where: { personId }, orderBy: { date: "asc" } }),
    db().absenceDecision.findMany({ where: { personId }, orderBy: { at: "asc" } }),
  ])
  const word = (namespace: "attendance" | "absences", key: string): string =>
    messageOfData(wordsFor(locale, namespace), key)
  const line = (when: string, ...told: string[]): HeldLine => [
    t("sections.attendance"),
    when,
    told.filter(Boolean).join(" · "),
  ]
  return [
    ...entries.map(({ at, kind, way, door }) =>
      line(stamp(at), word("attendance", `entry.${kind}`), word("attendance", `way.${way}`), door),
    ),
    ...mandates.map(({ at, cause, basis }) => line(stamp(at), word("attendance", `cause.${cause}`), basis)),
    ...entered.map(({ date, meeting, standing, reason }) =>
      line(date, meeting, word("absences", `standing.${standing}`), reason),
    ),
    ...decisions.map(({ decidedOn, outcome, statement }) =>
      line(decidedOn, word("absences", `outcome.${outcome}`), statement),
    ),
  ]
}

/** Shifts, and leave from them. */
async function dutyHeld(ids: string[], { locale }: Words): Promise<HeldLine[]> {
  const t = wordsFor(locale, "duty")
  const [shifts, leave] = await Promise.all([
    db().dutyShift.findMany({ where: { holderId: { in: ids } }, orderBy: { startsAt: "asc" } }),
    db().dutyLeave.findMany({ where: { participationId: { in: ids } } }),
  ])
  return [...shifts, ...leave].map((one) => [
    t("title"),
    `${stamp(one.startsAt)} – ${stamp(one.endsAt)}`,
    "role" in one ? messageOfData(t, `roles.${one.role}`) : t("leave"),
  ])
}

/** What their unit said, calls to them, and the channels they chose. */
async function contactHeld(ids: string[], { locale }: Words): Promise<HeldLine[]> {
  const t = wordsFor(locale, "units")
  const channels = wordsFor(locale, "channels")
  const where = { participationId: { in: ids } }
  const [replies, calls, choices] = await Promise.all([
    db().unitReply.findMany({ where }),
    db().phoneCall.findMany({ where: { recipient: where, result: { not: "calling" } } }),
    db().channelChoice.findMany({ where }),
  ])
  return [
    ...replies.map(({ at, content }): HeldLine => [t("title"), stamp(at), replyText(unitReply.parse(content), t)]),
    ...calls.map(
      ({ at, result, note }): HeldLine => [
        t("calls.title"),
        stamp(at),
        `${t(`calls.results.${callResult.parse(result)}`)} ${note}`,
      ],
    ),
    ...choices.map(
      (one): HeldLine => [
        channels("own"),
        "",
        listed(
          channelOrder.parse(one.channels).map((kind) => channels(`kinds.${kind}`)),
          locale,
        ),
      ],
    ),
  ]
}
