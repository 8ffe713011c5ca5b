import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { clauses } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { markInName } from "@/lib/kernel/secret-marks"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Tx } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import {
  differenceWords,
  type PublishedReading,
  type ReadablePart,
} from "@/lib/session/itineraries/queries/arrangements"
import { type Arrangements, withoutSilent } from "@/lib/session/itineraries/rules/arrangements"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { shiftsInFirstNotice } from "@/lib/session/shifts/queries/first-notice"
import { joiningLines, ownPartLines, roleLines } from "../rules/first-mail"
import { programmeLines } from "../rules/programme"
import type { Overview } from "../schema/news"
import { loadAttachmentLines } from "./attachment-lines"
import { loadPartyLines } from "./party-lines"
import { isReadable, loadPartsInUse } from "./schedule-parts"

/** So many of a noun's arrangements are named: the meals of a day, or a pick-up with the first ride and its way back. */
const FIRST = 3

/** The parts of a schedule that a first notice names, without those that are switched off. */
export const arrangedInUse = async (tx: Tx): Promise<ReadablePart[]> =>
  (await loadPartsInUse(tx)).filter(isReadable).filter(({ isInFirstNotice }) => isInFirstNotice)

/** A text for several people lists so many meetings, and as many lines of each noun. */
const MOST_LINES = 20

export type FirstLines = {
  /** `isBesideSchedule`: for a mail, which lists the sessions and their seats by day. */
  readonly linesOf: (id: string, locale: Locale, isBesideSchedule?: boolean) => string[]
  /** The lines that no text for a group can replace: how to join online, and what the reader has to do, such as chairing or leading a bus. */
  readonly rolesOf: (id: string, locale: Locale) => string[]
  readonly overviewOf: (locale: Locale, ids?: readonly string[]) => Overview
  readonly hasPersonalPart: boolean
}

/** The details of first notices: programme, seat, chair, speeches, shifts, bed, bus and meals. Callers check permissions. */
export async function firstLinesOf(
  reading: PublishedReading,
  entriesOf: (id: string) => ItineraryEntry[],
): Promise<FirstLines> {
  const { tx, event, plan, now } = reading
  // Without a link there is no page that says the rest.
  const hasLinks = (await loadLinkAddress(tx)) !== null
  const most = hasLinks ? FIRST : Number.POSITIVE_INFINITY
  const ownPart = ownPartLines(plan, now, assemblyOf(event), hasLinks, isSmallMeeting(event))
  const wording = perLanguage((locale) => ({
    locale,
    t: wordsFor(locale, "notices"),
    changes: wordsFor(locale, "changes"),
  }))
  const nouns: {
    overview: ReadablePart["overview"]
    arrangements: Arrangements
    lineOf: ReturnType<typeof differenceWords>
  }[] = []
  for (const { noun, read, overview } of [shiftsInFirstNotice, ...(await arrangedInUse(tx))])
    nouns.push({
      overview,
      arrangements: withoutSilent(await read(reading)),
      lineOf: differenceWords(noun, event.zone),
    })
  const ownOf = (all: Arrangements, id: string): Arrangement[] =>
    (all.get(id) ?? []).filter(({ detailOf }) => !detailOf)
  const meetingRoles = roleLines(plan, now, assemblyOf(event))
  const partyLines = await loadPartyLines(reading, plan)
  const attachmentLines = await loadAttachmentLines(tx, event.id)
  // The notice of a small meeting names its files in its text.
  const fileLines = (locale: Locale, ids?: readonly string[]): string[] =>
    isSmallMeeting(event) ? [] : attachmentLines(plan, locale, ids)
  const linesOf: FirstLines["linesOf"] = (id, locale, isBesideSchedule) => [
    ...(isBesideSchedule
      ? Object.values(meetingRoles(id, wording(locale))).flat()
      : ownPart(id, entriesOf(id), wording(locale))),
    ...partyLines(id, locale),
    ...nouns.flatMap(({ arrangements, lineOf }) =>
      ownOf(arrangements, id)
        .slice(0, most)
        .map(({ sentence }) => lineOf({ sentence, news: "given" }, locale)),
    ),
    ...fileLines(locale, [id]).slice(0, MOST_LINES),
    ...(nouns.some(({ arrangements }) => ownOf(arrangements, id).length > most)
      ? [wording(locale).t("published.further")]
      : []),
  ]
  const hasOnline = plan.meetings.some(canJoinOnline)
  const rolesOf: FirstLines["rolesOf"] = (id, locale) => [
    ...(hasOnline ? joiningLines(entriesOf(id), now, wording(locale).changes).slice(0, MOST_LINES) : []),
    ...Object.values(meetingRoles(id, wording(locale))).flat(),
    ...nouns.flatMap(({ arrangements, lineOf }) =>
      ownOf(arrangements, id)
        .filter(({ isRole }) => isRole)
        .map(({ sentence }) => lineOf({ sentence, news: "given" }, locale)),
    ),
  ]
  const overviewOf: FirstLines["overviewOf"] = (locale, ids) => {
    const { t } = wording(locale)
    const title = wordsFor(locale, "documents")("picture.untitled")
    const meetings = plan.meetings.map((meeting) => (markInName(meeting.title) ? { ...meeting, title } : meeting))
    const posted = { ...plan, meetings }
    const programme = meetings.length > 1 ? programmeLines(posted, now, locale, t, ids && new Set(ids)) : []
    const parts = nouns.map(({ overview, arrangements, lineOf }): Overview => {
      const present = ids ? new Map(ids.map((id) => [id, ownOf(arrangements, id)])) : arrangements
      const summary = overview?.(present, posted)
      const write = (sentence: Sentence): string => lineOf({ sentence, news: "given" }, locale)
      return {
        lines: summary?.lines.map((line) => clauses(line.map(write), locale)) ?? [],
        leftFor: (id) => summary?.leftOf(ownOf(arrangements, id)).map(write) ?? [],
      }
    })
    const lists = [programme, fileLines(locale, ids), ...parts.map(({ lines }) => lines)]
    return {
      lines: lists.flatMap((lines) =>
        lines.length > MOST_LINES ? [...lines.slice(0, MOST_LINES), t("published.restFollows")] : lines,
      ),
      leftFor: (id) => [
        ...parts.flatMap(({ leftFor }) => leftFor(id)),
        ...ownPart(id, entriesOf(id), wording(locale), true),
        ...partyLines(id, locale),
      ],
    }
  }
  const hasPersonalPart =
    plan.seating.some(({ seats }) => seats.length > 0) || nouns.some(({ arrangements }) => arrangements.size > 0)
  return { linesOf, rolesOf, overviewOf, hasPersonalPart }
}
