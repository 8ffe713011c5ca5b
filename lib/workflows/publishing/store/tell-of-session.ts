import type { Writing } from "@/lib/core/contracts/change"
import { assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { publishedWords } from "@/lib/core/notices/rules/published"
import { createNotice, type NoticeCopy } from "@/lib/core/notices/store/create"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { Recent } from "@/lib/kernel/recent"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { changeKey, changeWords, startsOf } from "@/lib/session/itineraries/rules/change-words"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import type { PersonalVersion } from "@/lib/session/itineraries/rules/sequence"
import type { Change, ItineraryEntry } from "@/lib/session/itineraries/schema"
import { firstLinesOf, isInFirstLines } from "../queries/first-lines"
import { audiencesIn, type VersionStep } from "../rules/addressees"
import { datesLine, firstBody, firstMeetingLines, nextEntry, openingOf } from "../rules/first-mail"

/** A version that is being published. `parts`: the schedules that were written anew. */
export type Publishing = VersionStep & {
  readonly versionId: string
  readonly number: number
  readonly answerBy: Date | null
  readonly urgent: boolean
  readonly addressees: ReadonlyMap<string, readonly Change[]>
  readonly parts: ReadonlyMap<string, PersonalVersion>
}

const isNewcomer = (changes: readonly Change[]): boolean => changes[0]?.code === "person_added"

/** The deadline for answers that an earlier version has set, while it is still to come. */
async function standingDeadline(tx: Tx, eventId: string, now: Date): Promise<Date | null> {
  const where = { eventId, kind: "PUBLISHED", answerBy: { not: null } } as const
  const last = await tx.notice.findFirst({ where, orderBy: { createdAt: "desc" }, select: { answerBy: true } })
  return last?.answerBy && last.answerBy > now ? last.answerBy : null
}

/** Tells the people of a session about a version, in one notice. Returns the number of messages. */
export async function tellOfSession({ tx, actor, event, now }: Writing, publishing: Publishing): Promise<number> {
  const { versionId, number, answerBy, urgent, addressees, parts, after: plan } = publishing
  const wording = perLanguage((locale) => wordsFor(locale, "changes"))
  // Thousands are told the same.
  const sentences = new Recent<string>(1000)
  const lineOf = (change: Change, entries: readonly ItineraryEntry[], locale: Locale): string => {
    const key = locale + JSON.stringify(change)
    return (
      sentences.get(key) ??
      sentences.set(key, changeWords(change, wording(locale), event.zone, locale, startsOf(entries)))
    )
  }
  const notices = perLanguage((locale) => wordsFor(locale, "notices"))
  const dates = perLanguage((locale) => datesLine(event, locale, notices(locale)))
  const firstLines = [...addressees.values()].some(isNewcomer) ? await firstLinesOf({ tx, event, plan, now }) : null
  const opening = openingOf(plan, now)
  const deadline = number === 1 ? null : await standingDeadline(tx, event.id, now)
  const outset = {
    body: firstBody(plan, opening, officeLocale(), notices(officeLocale())),
    answerBy: deadline ? dayAndTime(deadline, event.zone, officeLocale()) : "",
  }
  const audienceOf = audiencesIn(publishing)
  const copies = [...addressees].map(([participationId, changes]): NoticeCopy => {
    const entries = parts.get(participationId)?.entries ?? []
    const next = nextEntry(entries, now)
    // Only the notice of a later newcomer does not name the opening itself.
    const named = number > 1 && isNewcomer(changes) ? undefined : opening
    const listsSchedule = isNewcomer(changes) && eventTraits(event).mailsSchedule
    const firstMeeting = (locale: Locale): string[] =>
      next && !listsSchedule && next.meetingId !== named?.id
        ? firstMeetingLines(next, event.zone, locale, notices(locale))
        : []
    const essentials = (locale: Locale): string[] => [dates(locale), ...firstMeeting(locale)]
    const copy = { participationId, changes: [...changes], outset: { ...outset, lines: essentials(officeLocale()) } }
    const linesOf = (some: readonly Change[], locale: Locale) => some.map((change) => lineOf(change, entries, locale))
    if (!firstLines || !isNewcomer(changes))
      return {
        ...copy,
        about: changes.map(changeKey),
        audience: changes.map(audienceOf),
        lines: (locale) => linesOf(changes, locale),
        short: () => ({ kind: "change" }),
      }
    const remarks = changes.slice(1).filter((change) => !isInFirstLines(change))
    const about = [
      ...firstLines(participationId, entries, officeLocale()).map((line) => line.about),
      ...remarks.map(changeKey),
    ]
    return {
      ...copy,
      about,
      audience: [
        number === 1 ? "all" : "own",
        ...[...firstMeeting(officeLocale()), ...about].map(() => "own" as const),
      ],
      // They have had no earlier version that could have changed.
      words:
        number === 1
          ? undefined
          : (locale) => ({
              title: notices(locale)("published.joinedTitle"),
              body: notices(locale)("published.joined", { event: event.title }),
            }),
      essentials,
      lines: (locale) => [
        ...firstLines(participationId, entries, locale).map(({ text }) => text),
        ...linesOf(remarks, locale),
      ],
      short: (locale) =>
        next?.room
          ? {
              kind: "plan",
              at: new Date(next.startsAt),
              where: placeOf(next),
              gist: notices(locale)("published.begins", { title: next.title }),
            }
          : { kind: "notice", gist: dates(locale) },
    }
  })
  const words = (locale: Locale) => ({
    ...publishedWords(number, assemblyOf(event), notices(locale)),
    ...(number === 1 && { body: firstBody(plan, opening, locale, notices(locale)) }),
  })
  const about = { kind: "PUBLISHED", meetingId: null, asksAbout: "EVENT", wantsAnswer: true } as const
  return (await createNotice(tx, actor, { ...about, event, versionId, words, answerBy, now, urgent }, copies)).mails
}
