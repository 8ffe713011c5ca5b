import type { MeetingLine } from "@/lib/core/contracts/meeting-lines"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { maySendNotices } from "@/lib/core/notices/policy"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { mayTypeSheets } from "@/lib/day/votes/policy"
import { electionsOf } from "@/lib/day/votes/queries"
import { pollsOf, pollWords } from "@/lib/day/votes/queries/polls"
import { pollTitle } from "@/lib/day/votes/rules/poll-sentences"
import { roundTitle } from "@/lib/day/votes/rules/sentences"
import type { KeptElection } from "@/lib/day/votes/schema/election"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { opinionsOf } from "@/lib/follow-up/minutes/queries/opinions"
import { minutesFilePath, minutesPath } from "@/lib/follow-up/minutes/schema/minutes"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { isInChina } from "@/lib/kernel/office-profile"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { lettersOf } from "@/lib/session/letters/queries"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { hasUnitPlaces } from "@/lib/workflows/placeholders/queries/places"
import { MOST_ON_A4 } from "@/lib/workflows/small-meetings/rules/seating-defaults"
import { type UnitPaper, unitPaperPath } from "@/lib/workflows/small-meetings/schema/unit-papers"
import type { MeetingPage } from "./page"

/** One paper of a meeting. One that does not exist yet has only the `page` on which it is made. */
export type MeetingPaper = {
  readonly label: string
  readonly pdf?: string
  readonly word?: string
  readonly excel?: string
  /** Where it is written, or printed with other choices. */
  readonly page?: string
  /** The red-headed notice, which the reader can draft from the plan. */
  readonly isToDraft?: boolean
}

type PapersInput = MeetingPage & {
  readonly actor: UserActor
  readonly locale: Locale
  readonly now: Date
  readonly isByUnit: boolean
}

const addressOf = (eventId: string, noun: string, query: Record<string, string>): string =>
  `/api/events/${eventId}/documents/${noun}?${new URLSearchParams(query)}`
const countSeated = (meetingId: string): Promise<number> =>
  db().seatAssignment.count({ where: { plan: { meetingId } } })
const withWord = (pdf: string) => ({ pdf, word: `${pdf}&format=docx` })

/** The letters about this meeting, or else those about its whole event. */
async function notices({ actor, event, membership, meeting, phase, locale }: PapersInput): Promise<MeetingPaper[]> {
  if (!mayReadPresence(actor)) return []
  const t = wordsFor(locale, "meetingPage.papers")
  const all = await lettersOf(event, [meeting])
  const own = all.filter(({ meetingId }) => meetingId === meeting.id)
  const papers = (own.length > 0 ? own : all.filter(({ meetingId }) => !meetingId)).map(
    ({ id, kind, number, signed }) => {
      const file = (format: string) => addressOf(event.id, "letter", { letterId: id, file: format })
      const name = wordsFor(locale, "letters")(`kinds.${kind === "minutes" ? "meeting" : kind}`)
      return {
        label: signed ? t("letter", { name, number }) : t("unsignedLetter", { name }),
        pdf: file("pdf"),
        word: file("docx"),
        page: `/events/${event.id}/notices/letters?letter=${id}`,
      }
    },
  )
  const mayDraft = isInChina() && maySendNotices(actor, membership) && !meeting.cancelled && phase !== "closed"
  return mayDraft && papers.length === 0 ? [{ label: t("notice"), isToDraft: true }] : papers
}

/** The agenda as it was published, or else as it stands. */
async function agenda({ event, meeting, locale }: PapersInput): Promise<MeetingPaper[]> {
  const plan = isSmallMeeting(event) ? undefined : (await latestPublished(db(), event.id))?.snapshot
  const isPublished = plan?.meetings.some(({ id, agenda: items }) => id === meeting.id && items.length > 0)
  if (!isPublished && meeting.agenda.length === 0) return []
  const pdf = addressOf(event.id, "agenda", { meeting: meeting.id, version: isPublished ? "latest" : "draft" })
  return [{ label: wordsFor(locale, "documents")("agenda.name"), ...withWord(pdf) }]
}

const unitPaperEntry = ({ meeting, locale }: PapersInput, paper: Exclude<UnitPaper, "reasons">): MeetingPaper => ({
  label: wordsFor(locale, "unitPapers")(`name.${paper}`),
  pdf: unitPaperPath(meeting.id, paper, "pdf"),
  word: unitPaperPath(meeting.id, paper, "docx"),
  excel: unitPaperPath(meeting.id, paper, "xlsx"),
})

/** The lists of a meeting that is called by unit and, once it is seated, its editable chart and the cards without names. */
async function unitPapers(input: PapersInput): Promise<MeetingPaper[]> {
  const { event, meeting, locale, isByUnit } = input
  if (!isByUnit) return []
  const lists = [unitPaperEntry(input, "list"), unitPaperEntry(input, "sign-in")]
  const seated = await countSeated(meeting.id)
  if (seated === 0) return lists
  const query = { meeting: meeting.id, version: "draft" }
  const chart = addressOf(event.id, "seat-chart", { ...query, size: seated <= MOST_ON_A4 ? "a4" : "a3" })
  const cards = addressOf(event.id, "name-cards", { ...query, posts: "unit" })
  return [
    ...lists,
    { label: wordsFor(locale, "documents")("kind.seat-chart"), pdf: chart, excel: `${chart}&format=xlsx` },
    { label: wordsFor(locale, "unitPapers")("name.cards"), pdf: cards },
  ]
}

/** A small meeting is printed as it stands, and one of a session as it was published, if it was. */
async function hallPapers({ event, meeting, locale, isByUnit }: PapersInput): Promise<MeetingPaper[]> {
  const page = `/events/${event.id}/print?meeting=${meeting.id}`
  if (isSmallMeeting(event)) {
    const pdf = `/meetings/${meeting.id}/papers`
    if ((await countSeated(meeting.id)) > 0)
      return [{ label: wordsFor(locale, "smallMeetings")("page.print"), pdf, page }]
    // A meeting of units lists its own sign-in sheet.
    return isByUnit ? [] : [{ label: wordsFor(locale, "documents")("kind.sign-in"), pdf, page }]
  }
  if (!beginsTogether(meeting.kind)) return []
  const plan = (await latestPublished(db(), event.id))?.snapshot
  const isPublished = plan?.meetings.some(({ id }) => id === meeting.id) ?? false
  const isSeated = isPublished
    ? plan?.seating.some(({ meetingId, seats }) => meetingId === meeting.id && seats.length > 0)
    : (await countSeated(meeting.id)) > 0
  const query = { meeting: meeting.id, version: isPublished ? "latest" : "draft" }
  return (["seat-chart", "name-cards", "sign-in"] as const).map((kind) => ({
    label: wordsFor(locale, "documents")(`kind.${kind}`),
    pdf: meeting.from !== null && (isSeated || kind === "sign-in") ? addressOf(event.id, kind, query) : undefined,
    page,
  }))
}

async function materialList({ event, meeting, locale }: PapersInput): Promise<MeetingPaper[]> {
  if ((await db().material.count({ where: { meetingId: meeting.id, downloadable: false } })) === 0) return []
  const pdf = addressOf(event.id, "materials", { kind: "list", meeting: meeting.id })
  const page = `/events/${event.id}/materials?meeting=${meeting.id}`
  return [{ label: wordsFor(locale, "materials")("sheets.list"), pdf, page }]
}

async function scripts({ actor, event, meeting, locale }: PapersInput): Promise<MeetingPaper[]> {
  if (!isInChina() || !mayReadTasks(actor) || !beginsTogether(meeting.kind)) return []
  const t = wordsFor(locale, "live")
  const page = `/events/${event.id}/run-sheets/${meeting.id}`
  if ((await db().runSheet.count({ where: { meetingId: meeting.id } })) === 0)
    return [{ label: t("papers.script"), page }]
  const pdfOf = (paper: string) => addressOf(event.id, "run-sheet", { meetingId: meeting.id, paper })
  return [
    { label: t("papers.script"), ...withWord(pdfOf("script")), page },
    { label: t("papers.sheet"), pdf: pdfOf("sheet"), page },
  ]
}

/** The newest head count, each vote, and of each round of an election or poll its whole file and its confirmed result. */
async function countPapers({ actor, event, membership, meeting, locale }: PapersInput): Promise<MeetingPaper[]> {
  const t = wordsFor(locale, "meetingPage.papers")
  const where = { eventId: event.id, meetingId: meeting.id }
  const page = `/events/${event.id}/attendance/${meeting.id}`
  const count = mayReadPresence(actor)
    ? await db().headCount.findFirst({ where, orderBy: { number: "desc" }, select: { number: true } })
    : null
  const counted = (count ? [count] : []).map(({ number }) => ({
    label: wordsFor(locale, "attendance")("paper.count", { number }),
    pdf: addressOf(event.id, "attendance", { paper: "count", meeting: meeting.id, number: String(number) }),
    page,
  }))
  if (!mayTypeSheets(actor, membership)) return counted
  const [votes, elections, polls] = await Promise.all([
    db().vote.findMany({ where: { headCount: where, annulledFor: "" }, orderBy: { id: "asc" } }),
    electionsOf(where),
    pollsOf(where),
  ])
  const words = pollWords(locale)
  const ofRound = (noun: string, path: string, title: string, { id, state }: KeptElection): MeetingPaper[] => {
    const pdfOf = (paper: string) => addressOf(event.id, noun, { paper, meeting: meeting.id, id })
    const result = { label: t("roundResult", { title }), ...withWord(pdfOf("result")) }
    const all = { label: t("round", { title }), pdf: pdfOf("all"), page: `${page}/${path}` }
    return state === "annulled" ? [] : state === "announced" ? [all, result] : [all]
  }
  return [
    ...counted,
    ...votes.map(({ id, title }) => ({
      label: t("vote", { title }),
      pdf: addressOf(event.id, "votes", { paper: "vote", meeting: meeting.id, id }),
    })),
    ...elections.flatMap((round) => ofRound("votes", "elections", roundTitle(round, words.votes), round)),
    ...polls.flatMap((poll) => ofRound("polls", "polls", pollTitle(poll, words.t), poll)),
  ]
}

async function registerPapers(input: PapersInput): Promise<MeetingPaper[]> {
  const { actor, event, meeting, locale, isByUnit } = input
  if (isByUnit) return [unitPaperEntry(input, "absences")]
  if (!mayReadPresence(actor) || (await db().register.count({ where: { meetingId: meeting.id } })) === 0) return []
  const pdf = addressOf(event.id, "attendance", { paper: "statistics", meeting: meeting.id })
  return [{ label: wordsFor(locale, "attendance")("paper.statistics"), pdf }]
}

async function minutesPapers({ actor, meeting, locale, now }: PapersInput): Promise<MeetingPaper[]> {
  if (!isInChina() || !beginsTogether(meeting.kind)) return []
  const t = wordsFor(locale, "meetingPage.papers")
  const page = minutesPath(meeting.id)
  const isBegun = (await db().minutes.count({ where: { meetingId: meeting.id } })) > 0
  const pageData = isBegun ? await minutesFor(actor, meeting.id, now) : null
  if (!pageData) return [{ label: t("minutes"), page }]
  const files = (query: Record<string, string>) => withWord(minutesFilePath(meeting.id, query))
  return [
    { label: t("record"), ...files({ file: "record" }), page },
    { label: t("minutes"), ...files({ file: "pdf" }), page: `${page}/issue` },
    ...(await opinionsOf(pageData)).map(({ partId, report }) => ({
      label: t("opinion", { report }),
      ...files({ file: "opinion", partId }),
      page: `${page}/issue#opinions`,
    })),
  ]
}

/** The papers of a meeting that this user may take, in the order in which they are needed. A cancelled one has only its notices. */
export async function meetingPapers(
  actor: UserActor,
  page: MeetingPage,
  locale: Locale,
  now: Date,
): Promise<Record<MeetingLine["stage"], MeetingPaper[]>> {
  const isByUnit = isSmallMeeting(page.event) && (await hasUnitPlaces(page.event.id))
  const gather = async (...makers: (typeof notices)[]): Promise<MeetingPaper[]> => {
    const asked = makers.filter((maker) => mayTakeFiles(actor) && (maker === notices || !page.meeting.cancelled))
    return (await Promise.all(asked.map((maker) => maker({ ...page, actor, locale, now, isByUnit })))).flat()
  }
  const [before, during, after] = await Promise.all([
    gather(notices, agenda, materialList, hallPapers, unitPapers),
    gather(scripts, countPapers),
    gather(registerPapers, minutesPapers),
  ])
  return { before, during, after }
}
