import { possibleBeliefs, withoutUnheardChanges } from "@/lib/core/notices/rules/heard"
import { storedArrangement } from "@/lib/core/notices/schema/arrangement"
import { factId, type HeardRow, INVITATION, PLAN_PART, REMARK_PART, STAFF_PART } from "@/lib/core/notices/schema/heard"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { aboutAbsence } from "@/lib/core/presence/rules/remarks"
import { scopeOf, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import type { Presence as PresenceRow } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { oncePer } from "@/lib/kernel/recent"
import type { Sentence } from "@/lib/kernel/sentence"
import { textIn } from "@/lib/kernel/worded"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import {
  differenceWords,
  type PublishedReading,
  type SchedulePart,
  type ScheduleReading,
  withComparisons,
  wordTitle,
} from "@/lib/session/itineraries/queries/arrangements"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import {
  type Difference,
  differencesFromHeard,
  type HeardArrangement,
  type HeardArrangements,
  withoutSilent,
} from "@/lib/session/itineraries/rules/arrangements"
import type { VersionStep } from "../rules/addressees"
import { occasionForLeave } from "../rules/leave"
import { standingRemarks } from "../rules/news"
import { meetingKeyOf, type PlanBeliefs } from "../rules/plan-facts"
import type { News, NewsLine, NewsWords, Opening } from "../schema/news"
import { loadPlanNews } from "./plan-news"
import { loadPartsInUse } from "./schedule-parts"
import { loadStaffLines } from "./staff-news"

type Reading = Omit<PublishedReading, "plan">
type Heard = ReadonlyMap<string, readonly HeardRow[]>

function beliefsAbout(part: string, heard: Heard): Map<string, Map<string, unknown[]>> {
  const all = Array.from(heard, ([id, rows]) => [id, possibleBeliefs(rows.filter((row) => row.part === part))] as const)
  return new Map(all.filter(([, beliefs]) => beliefs.size > 0))
}

/** Leave implies the loss of the rides and meals that it covers. */
async function withoutImpliedLosses(
  { tx, event, plan }: PublishedReading,
  all: Map<string, Difference[]>,
): Promise<Map<string, Difference[]>> {
  const isLoss = ({ news, isRole }: Difference): boolean => news === "lost" && !isRole
  if (![...all.values()].some((own) => own.some(isLoss))) return all
  const presence = await presenceOf(event.id, tx, [...all.keys()])
  const isImplied = (id: string, found: Difference): boolean =>
    isLoss(found) && absentOf([id], presence, occasionForLeave(found, plan)).length > 0
  return new Map(Array.from(all, ([id, own]) => [id, own.filter((found) => !isImplied(id, found))]))
}

/** How one part of these people's schedules differs from what they `heard`. */
async function comparePart(
  reading: ScheduleReading,
  part: SchedulePart,
  heard: HeardArrangements,
  isWithFirstNotice: boolean,
): Promise<Map<string, Difference[]>> {
  if ("compare" in part) return part.compare(reading, heard)
  const { plan, now } = reading
  // A group's text has to be true for everybody who reads it.
  const forGroup = heard.size > 1 || isWithFirstNotice ? part.forGroup : undefined
  const keys = new Set([...heard.values()].flatMap((own) => [...own.keys()]))
  const present = withoutSilent(await part.read({ ...reading, only: forGroup ? undefined : [...heard.keys()] }, keys))
  const compared = withComparisons(part, differencesFromHeard(heard, present, now))
  const all = plan && part.followsMeetings ? await withoutImpliedLosses({ ...reading, plan }, compared) : compared
  const sentences = plan && forGroup?.({ plan, present, differences: all, isWithFirstNotice })
  // Somebody whose return is not yet published may skip what a group is told about their meeting.
  const excused = new Set(
    plan?.meetings.flatMap(({ id, away = [] }) => away.map(({ participationId }) => `${id} ${participationId}`)),
  )
  return new Map(
    Array.from(all, ([id, own]) => {
      const worded = own.map((found) => ({
        ...found,
        forGroup: excused.has(`${found.meetingId} ${id}`) ? undefined : sentences?.get(found),
      }))
      return [id, part.summarize?.(worded, present.get(id) ?? []) ?? worded]
    }),
  )
}

const beliefAt = (values: readonly unknown[], nth: number): HeardArrangement | null =>
  values[nth] ? { ...storedArrangement.parse(values[nth]), isUncertain: values.length > 1 } : null

/** A fact is news if it differs from any value that the person may believe. */
async function loadDifferences(
  reading: ScheduleReading,
  part: SchedulePart,
  heard: Heard,
  isWithFirstNotice: boolean,
): Promise<Map<string, Difference[]>> {
  const beliefs = beliefsAbout(part.noun, heard)
  const found = new Map<string, Difference[]>()
  for (let nth = 0; ; nth += 1) {
    const asked = new Map<string, Map<string, HeardArrangement | null>>()
    for (const [id, own] of beliefs) {
      const open = [...own].filter(
        ([key, values]) => nth < values.length && !found.get(id)?.some((news) => news.key === key && !news.forGroup),
      )
      if (open.length > 0) asked.set(id, new Map(open.map(([key, values]) => [key, beliefAt(values, nth)])))
    }
    if (asked.size === 0) return found
    for (const [id, own] of await comparePart(reading, part, asked, isWithFirstNotice)) {
      // Somebody who may have heard either of two values is told neither as the former one.
      const certain = own.map((news) =>
        beliefs.get(id)?.get(news.key)?.length === 1 ? news : { ...news, comparison: undefined },
      )
      const earlier = found.get(id) ?? []
      // A group's text has to correct every value that they may believe.
      const kept = earlier.map((news) => certain.find(({ key, forGroup }) => key === news.key && !forGroup) ?? news)
      found.set(id, [...kept, ...certain.filter(({ key }) => !earlier.some((news) => news.key === key))])
    }
  }
}

/** The approved absences of those for whom a remark waits. */
async function loadAbsences({ tx }: Reading, heard: Heard): Promise<Map<string, PresenceRow[]>> {
  const ids = [...heard].filter(([, rows]) => rows.some(({ part }) => part === REMARK_PART)).map(([id]) => id)
  const where = { participationId: { in: ids }, endedAt: null, decision: "APPROVED" as const }
  return groupedBy(ids.length > 0 ? await tx.presence.findMany({ where }) : [], (row) => row.participationId)
}

/** A first notice that waits with the confirmation of leave asks for no answer, and a group's text does not tell it. */
const forExcused = (opening: Opening): Opening => ({
  ...opening,
  body: "",
  wantsAnswer: false,
  forGroup: undefined,
  restated: undefined,
  details: () => ({ ...opening.details(), mail: undefined }),
})

type NounNews = {
  noun: SchedulePart["noun"]
  differences: Map<string, Difference[]>
  say: ReturnType<typeof differenceWords>
}

/** A sentence with the value `brief` can leave out its meeting. */
const briefly = oncePer(({ key, values }: Sentence): Sentence => ({ key, values: { ...values, brief: "true" } }))

const linesOf = ({ noun, differences, say }: NounNews, id: string, locale: Locale): NewsLine[] =>
  (differences.get(id) ?? []).map((difference) => {
    const { key, news, meetingId, forGroup, besideGroup, heardInGroup } = difference
    const word = (sentence: Sentence): string => say({ sentence, news }, locale)
    const ofMeeting = factId({ part: PLAN_PART, key: meetingKeyOf(meetingId ?? "") })
    return {
      factId: factId({ part: noun, key }),
      text: say(difference, locale),
      forGroup: forGroup && word(forGroup),
      sequel: forGroup?.values.brief ? { factId: ofMeeting, text: word(briefly(forGroup)) } : undefined,
      besideGroup: besideGroup && word(besideGroup),
      heardInGroup: heardInGroup && { part: noun, key, value: heardInGroup },
      // Who takes which bus to a meeting is no secret.
      isPrivate: meetingId === undefined || news === "lost",
      isUnlisted: news === "lost" || difference.isUnlisted,
    }
  })

/**
 * What these people of one event have yet to hear: the difference between the present facts and what they `heard` last. People
 * without any are left out. `step`: the version that is being published, if all have heard the one before. Callers check permissions.
 */
export async function loadNews(reading: Reading, allHeard: Heard, step?: VersionStep): Promise<Map<string, News>> {
  const { tx, event } = reading
  const heard = new Map(Array.from(allHeard, ([id, rows]) => [id, withoutUnheardChanges(rows)]))
  const plan = step?.after ?? (await latestPublished(tx, event.id))?.snapshot
  const published = plan && { ...reading, plan }
  const ofPlan = published && (await loadPlanNews(published, beliefsAbout(PLAN_PART, heard) as PlanBeliefs, step))
  const ofStaff = published && (await loadStaffLines(published, beliefsAbout(STAFF_PART, heard) as PlanBeliefs))
  const isWithFirstNotice = [...heard.values()].some((rows) =>
    rows.some(({ key, value }) => key === INVITATION && value === 0),
  )
  const ofNouns: NounNews[] = []
  for (const part of await loadPartsInUse(tx)) {
    const differences = await loadDifferences({ ...reading, plan }, part, heard, isWithFirstNotice)
    ofNouns.push({ noun: part.noun, differences, say: differenceWords(part.noun, event.zone) })
  }
  const absences = await loadAbsences(reading, heard)
  const titles = perLanguage((locale) => {
    const t = wordsFor(locale, "notices")
    return { programme: t("changes.title"), personal: t("changes.personalTitle"), roles: t("published.joinedTitle") }
  })
  const news = new Map<string, News>()
  for (const [id, rows] of heard) {
    const { opening: openingIn, roles, lines = [], mail } = ofPlan?.get(id) ?? {}
    const nouns = ofNouns.filter(({ differences }) => differences.get(id)?.length)
    // A loss that waited at an upgrade is a remark under the id of its fact, and gives way to any news of that fact.
    const hasNews = (fact: string): boolean =>
      nouns.some(({ noun, differences }) =>
        differences.get(id)?.some(({ key }) => factId({ part: noun, key }) === fact),
      )
    const remarks = standingRemarks(
      rows.filter(({ part, key }) => part === REMARK_PART && !hasNews(key)),
      { now: reading.now, meetings: plan?.meetings ?? [], absences: absences.get(id)?.map(scopeOf) ?? [] },
    )
    const staffLines = ofStaff?.get(id) ?? []
    const count = lines.length + staffLines.length + nouns.length + remarks.length
    const only = count === 1 && !roles ? nouns[0] : undefined
    if (!openingIn && !roles && count === 0) continue
    const isExcused = remarks.some(({ key }) => key === aboutAbsence(WHOLE_EVENT))
    news.set(id, (locale): NewsWords => {
      const opening = openingIn?.(locale)
      const planLines = lines.map((line) => line(locale))
      const isShared = planLines.some(({ forGroup }) => forGroup)
      const ownTitle =
        staffLines.length > 0
          ? wordsFor(locale, "tasks")("staffNews.title")
          : only && wordTitle(only.noun, only.differences.get(id), locale)
      return {
        title: opening?.title ?? ownTitle ?? titles(locale)[isShared ? "programme" : roles ? "roles" : "personal"],
        opening: isExcused && opening?.isFirst ? forExcused(opening) : opening,
        mail: mail && (() => mail(locale, planLines)),
        lines: [
          ...planLines,
          ...staffLines.map((line) => line(locale)),
          ...(roles?.(locale) ?? []),
          ...remarks.map(({ key, words }) => ({
            factId: factId({ part: REMARK_PART, key }),
            text: textIn(words, locale),
            isPrivate: true,
          })),
          ...nouns.flatMap((noun) => linesOf(noun, id, locale)),
        ],
      }
    })
  }
  return news
}
