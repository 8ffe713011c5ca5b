import { isSmallMeeting } from "@/lib/core/events/schema"
import { loadQuestions, loadReplyForm } from "@/lib/core/guest-list/queries/questions"
import { findReplaceable } from "@/lib/core/guest-list/rules/answers"
import { takesAnswers } from "@/lib/core/guest-list/rules/form"
import type { MailWords } from "@/lib/core/notices/rules/compose"
import { FIRST_ROLES, factId, INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { isSame } from "@/lib/kernel/same"
import { textIn } from "@/lib/kernel/worded"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import { isRemoteIn } from "@/lib/session/itineraries/rules/online"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { newsOfVersion, type VersionStep } from "../rules/addressees"
import {
  changeHeadline,
  changeSentences,
  type FactChange,
  findNewTableSeat,
  hasLostChoice,
  hasOwnWording,
} from "../rules/change-sentences"
import { expectedAt, isBeyondOpening, type NoticeOccasion, occasionsOf } from "../rules/meeting-notice"
import { EVENT_DAYS, factKeyOf, type HeardVersion, hasOtherDays, type PlanBeliefs } from "../rules/plan-facts"
import type { NewsLine, Opening } from "../schema/news"
import { loadFilesOutOfReach } from "./attachment-lines"
import { loadChangeMails } from "./change-mails"
import { daysWords } from "./event-days"
import { withVersionAtReturn } from "./missed-on-leave"
import { type HeardMeeting, loadMeetingOpenings, loadSessionOpenings } from "./openings"
import { loadSinceRegistration } from "./registrants"

export type PlanNews = {
  readonly opening?: (locale: Locale) => Opening
  readonly lines: readonly ((locale: Locale) => NewsLine)[]
  /** What the mail about `lines` has besides them. */
  readonly mail?: (locale: Locale, lines: readonly NewsLine[]) => MailWords
  /** The roles in a first notice, or a small meeting's files, which stay to be told when a group's text has told its opening. */
  readonly roles?: (locale: Locale) => NewsLine[]
}

/** What has changed since one version: by person and fact key, and for a small meeting what its notice is about. */
type Since = {
  readonly before: PlanSnapshot | null
  readonly changes: ReadonlyMap<string, ReadonlyMap<string, Change[]>>
  readonly occasions: ReadonlyMap<string, NoticeOccasion>
}

function since({ event, plan, now }: PublishedReading, step: VersionStep): Since {
  const byFact = (id: string, news: readonly Change[]): Map<string, Change[]> =>
    groupedBy(
      (isSmallMeeting(event) ? (step.changes.get(id) ?? []) : news).filter(({ code }) => code !== "late_change"),
      (change) => factKeyOf(change, event, plan),
    )
  const changes = new Map(Array.from(newsOfVersion(event, step, now), ([id, news]) => [id, byFact(id, news)]))
  if (!isSmallMeeting(event)) return { before: step.before, changes, occasions: new Map() }
  const ofInvitation = new Map(Array.from(changes, ([id, own]) => [id, own.get(INVITATION) ?? []]))
  const occasions = [...occasionsOf(step.before, plan, ofInvitation)].filter(([id]) => changes.has(id))
  const expected = expectedAt(step.before?.meetings[0])
  const excused = (plan.meetings[0]?.away ?? []).flatMap(({ participationId: id }): [string, NoticeOccasion][] =>
    expected.has(id) || !step.before ? [[id, "away"]] : [],
  )
  return { before: step.before, changes, occasions: new Map([...excused, ...occasions]) }
}

/** Compares the present plan with each version that somebody has heard of. `step`: the comparison with the last one, if the caller has it. */
async function loadChanges(
  reading: PublishedReading,
  beliefs: PlanBeliefs,
  step?: VersionStep,
): Promise<Map<HeardVersion, Since>> {
  const { tx, event, plan: after } = reading
  const people = new Map<HeardVersion, Set<string>>()
  for (const [id, own] of beliefs)
    for (const version of [...own.values()].flat())
      people.set(version, (people.get(version) ?? new Set<string>()).add(id))
  const found = new Map<HeardVersion, Since>()
  for (const [version, ids] of people) {
    // Somebody who returns from leave has heard of an older version.
    const known = step?.number && version !== step.number - 1 ? undefined : step
    const before = version ? (known?.before ?? (await publishedPlan(tx, event.id, version))) : null
    const changes = before ? (known?.changes ?? diffSnapshots(before, after, ids)) : new Map()
    found.set(version, since(reading, { before, after, changes }))
  }
  return found
}

/** The cancelled sessions in whose place people can still choose another. */
async function loadReplaceableIds({ tx, event, plan, now }: PublishedReading): Promise<Set<string>> {
  const isAnyOff = plan.meetings.some(({ cancelled, live }) => cancelled && live?.optionIds.length)
  if (!isAnyOff || !takesAnswers(await loadReplyForm(tx, event.id), event, now)) return new Set()
  const options = findReplaceable(await loadQuestions(tx, event.id))
  return new Set(options.flatMap(({ sessions }) => sessions.map(({ id }) => id)))
}

/** Thousands are told the same, so each sentence is worded once. */
function lineWriter(
  replaceableIds: ReadonlySet<string>,
): (key: string, version: HeardVersion, fact: FactChange, locale: Locale) => NewsLine {
  const wording = perLanguage((locale) => ({
    locale,
    t: wordsFor(locale, "notices"),
    changes: wordsFor(locale, "changes"),
  }))
  const known = new Map<string, NewsLine>()
  return (key, version, fact, locale) => {
    const { participationId, changes, after } = fact
    const meeting = key === INVITATION ? after.meetings[0] : after.meetings.find(({ id }) => key.endsWith(id))
    const isPersonal = hasOwnWording(meeting, participationId) || findNewTableSeat(fact) !== undefined
    const choosesAgain = hasLostChoice(fact, meeting?.id ?? "") && replaceableIds.has(meeting?.id ?? "")
    const same = JSON.stringify([
      choosesAgain,
      locale,
      version,
      changes,
      isPersonal && participationId,
      isRemoteIn(after, meeting, participationId),
    ])
    const line = known.get(same) ?? {
      factId: factId({ part: PLAN_PART, key }),
      headline: changeHeadline(fact, wording(locale).t),
      ...changeSentences(fact, wording(locale), choosesAgain),
    }
    known.set(same, line)
    return line
  }
}

/** Somebody who may have heard either of two values is told neither as the former one. */
const withoutFormerValue = (line: NewsLine): NewsLine =>
  line.restated ? { ...line, text: line.restated, forGroup: line.forGroup && line.restated } : line

/** The line for those who heard of each version in which the event had other days. */
function daysLines(
  { plan, now }: PublishedReading,
  changed: ReadonlyMap<HeardVersion, Since>,
): Map<HeardVersion, (locale: Locale) => NewsLine> {
  const lines = new Map<HeardVersion, (locale: Locale) => NewsLine>()
  for (const [version, { before }] of changed) {
    if (!before || !hasOtherDays(before, plan, now)) continue
    const line = perLanguage((locale): NewsLine => {
      const text = textIn(daysWords(before.event, plan.event), locale)
      const restated = textIn(daysWords(null, plan.event), locale)
      return { factId: factId({ part: PLAN_PART, key: EVENT_DAYS }), text, forGroup: text, restated }
    })
    lines.set(version, line)
  }
  return lines
}

type Openings = Map<string, Omit<PlanNews, "lines">>

const ROLES = factId({ part: PLAN_PART, key: FIRST_ROLES })

async function loadSessionNotices(reading: PublishedReading, beliefs: PlanBeliefs): Promise<Openings> {
  const isUnaware = (id: string, key: string): boolean => (beliefs.get(id)?.get(key) ?? []).some((version) => !version)
  const ids = reading.plan.people
    .map(({ id }) => id)
    .filter((id) => isUnaware(id, INVITATION) || isUnaware(id, FIRST_ROLES))
  const notices: Openings = new Map()
  if (ids.length === 0) return notices
  const { openingFor, rolesOf } = await loadSessionOpenings(reading, ids)
  for (const id of ids) {
    const isLate = beliefs.get(id)?.get(INVITATION)?.[0] !== 0
    const hasRoles = isUnaware(id, FIRST_ROLES) && rolesOf(id, officeLocale()).length > 0
    notices.set(id, {
      opening: isUnaware(id, INVITATION) ? (locale) => openingFor(id, isLate, locale) : undefined,
      roles: hasRoles
        ? (locale) => rolesOf(id, locale).map((text) => ({ factId: ROLES, text, isPrivate: true }))
        : undefined,
    })
  }
  return notices
}

async function loadOpenings(
  reading: PublishedReading,
  beliefs: PlanBeliefs,
  changed: ReadonlyMap<HeardVersion, Since>,
): Promise<Openings> {
  if (!isSmallMeeting(reading.event)) return loadSessionNotices(reading, beliefs)
  const invitations = reading.plan.people.map(({ id }) => ({ id, versions: beliefs.get(id)?.get(INVITATION) ?? [] }))
  const heard = invitations.flatMap(({ id, versions }) => {
    const differing = versions.flatMap((version): (HeardMeeting & { id: string })[] => {
      const { before = null, occasions } = changed.get(version) ?? {}
      const occasion = occasions?.get(id)
      return occasion ? [{ id, occasion, before, isUncertain: false }] : []
    })
    const [first] = differing
    // Somebody who may have heard only what still holds needs no correction.
    const isUncertain = differing.length > 1 || !changed.get(versions[0] ?? null)?.occasions.has(id)
    return first ? { ...first, isUncertain } : []
  })
  const write = await loadMeetingOpenings(
    reading,
    heard.flatMap(({ id, occasion }) => (occasion === "invited" ? id : [])),
  )
  const openings: Openings = new Map(
    heard.map((own) => [own.id, { opening: (locale: Locale) => write(own.id, own, locale) }]),
  )
  const newcomers = [...expectedAt(reading.plan.meetings[0])].filter((id) => beliefs.get(id)?.has(FIRST_ROLES))
  for (const [id, linesIn] of await loadFilesOutOfReach(reading, newcomers)) {
    const { opening } = openings.get(id) ?? {}
    // Once the notice is told, the clerk may post the files in the group instead.
    const roles = (locale: Locale): NewsLine[] => {
      const forGroup = opening ? undefined : wordsFor(locale, "materials")("attachments.posted")
      return linesIn(locale).map((text) => ({ factId: ROLES, text, forGroup, isPrivate: true }))
    }
    openings.set(id, { opening, roles })
  }
  return openings
}

/** How the published plan differs from what each of these people heard of it. Callers check permissions. */
export async function loadPlanNews(
  reading: PublishedReading,
  heard: PlanBeliefs,
  step?: VersionStep,
): Promise<Map<string, PlanNews>> {
  if (heard.size === 0) return new Map()
  const beliefs = await withVersionAtReturn(reading, heard)
  const changed = await loadChanges(reading, beliefs, step)
  const openings = await loadOpenings(reading, beliefs, changed)
  const write = lineWriter(await loadReplaceableIds(reading))
  const ofDays = daysLines(reading, changed)
  const daysOf = (versions: readonly HeardVersion[] = []): PlanNews["lines"] => {
    const line = versions.map((version) => ofDays.get(version)).find(Boolean)
    return line ? [versions.length > 1 ? (locale) => withoutFormerValue(line(locale)) : line] : []
  }
  const isInOpening = (key: string, change: Change): boolean =>
    key === INVITATION && (isSmallMeeting(reading.event) ? !isBeyondOpening(change) : change.code === "person_added")
  const linesOf = (id: string, key: string, versions: readonly HeardVersion[]): PlanNews["lines"] => {
    const changesSince = (version: HeardVersion): Change[] =>
      (changed.get(version)?.changes.get(id)?.get(key) ?? []).filter((change) => !isInOpening(key, change))
    for (const version of versions) {
      const before = changed.get(version)?.before
      const changes = changesSince(version)
      if (!before || changes.length === 0) continue
      const line = (locale: Locale): NewsLine =>
        write(key, version, { participationId: id, changes, before, after: reading.plan }, locale)
      const isCertain = versions.every((other) => other === version || isSame(changesSince(other), changes))
      return [isCertain ? line : (locale) => withoutFormerValue(line(locale))]
    }
    return []
  }
  const mailOf = await loadChangeMails(reading, [...beliefs.keys()])
  const changesOf = (id: string): Change[] =>
    [...changed.values()].flatMap(({ changes }) => [...(changes.get(id)?.values() ?? [])].flat())
  const lateIds = [...beliefs].flatMap(([id, own]) => (own.get(INVITATION)?.[0] === null ? id : []))
  const registrants = await loadSinceRegistration(reading, lateIds)
  return new Map(
    Array.from(beliefs, ([id, own]): [string, PlanNews] => {
      const since = registrants.get(id)
      if (since && since.facts.size > 0) {
        const ofInvitation = { factId: factId({ part: PLAN_PART, key: INVITATION }), forGroup: undefined }
        const lines = [...since.facts].map(
          ([key, fact]) =>
            (locale: Locale): NewsLine => ({ ...write(key, since.version, fact, locale), ...ofInvitation }),
        )
        const changes = [...since.facts.values()].flatMap((fact) => fact.changes)
        return [
          id,
          {
            lines,
            mail: (locale, worded) =>
              mailOf(id, changes, worded, locale, [
                ...new Set(Array.from(since.facts.values(), ({ before }) => before)),
              ]),
          },
        ]
      }
      const lines = [
        ...daysOf(own.get(EVENT_DAYS)),
        ...[...own].flatMap(([key, versions]) => linesOf(id, key, versions)),
      ]
      const mail: PlanNews["mail"] = (locale, worded) =>
        mailOf(
          id,
          changesOf(id),
          worded,
          locale,
          [...changed.values()].flatMap(({ before, changes }) => (before && changes.has(id) ? before : [])),
        )
      return [id, { ...openings.get(id), lines, mail: lines.length > 0 ? mail : undefined }]
    }),
  )
}
