import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { oncePer } from "@/lib/kernel/recent"
import { releaseFormat } from "@/lib/seating/schema/release-format"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { DocumentInput } from "../../schema"
import type { PrintedRecord, StalePrints } from "../../schema/printed"
import { assemblyOn, type DocumentWords, type Paper } from "../paper"
import { programmeGrid } from "../programme/grid"
import { programmeList } from "../programme/list"
import { roomSigns } from "../programme/room-signs"
import { sessionLists } from "../programme/session-lists"
import { planOfRelease } from "../release-plan"
import { scheduleDocument } from "../schedule"
import { changedSlips } from "../slips"
import { staleCounts, staleOf } from "./stale"

/** The contents of prints are stored in the office's language, so `t` must be Chinese. */
const paperOf = (plan: PlanSnapshot, t: DocumentWords): Paper => ({
  plan,
  version: null,
  now: new Date(0),
  locale: "zh-CN",
  t,
})

/** The outdated prints of one meeting, the version to print them from again, and all prints of the meeting. */
export type StaleMeeting = ReturnType<typeof staleOf> & {
  meetingId: string
  title: string
  version: DocumentInput["version"]
  records: readonly PrintedRecord[]
}

type Published = { readonly number: number | null; readonly publishedAt: Date | null; readonly plan: PlanSnapshot }
type Approved = {
  readonly meetingId: string
  readonly number: number
  readonly approvedAt: Date | null
  readonly snapshot: unknown
}

/**
 * The meetings with outdated prints, by their ids. `records`, newest first, are compared with
 * the newest published version or with the newest approved release of their meeting, whichever is later. A new post outdates
 * no card of a meeting that has ended.
 */
export function staleAmong(
  records: readonly PrintedRecord[],
  published: Published | null,
  approved: readonly Approved[],
  t: DocumentWords,
  endedIds: readonly string[],
): StaleMeeting[] {
  const meetingIds = [...new Set(records.flatMap(({ meetingId }) => meetingId ?? []))].sort()
  const ofMeeting = new Map(approved.map((release) => [release.meetingId, release]))
  return meetingIds.flatMap((meetingId): StaleMeeting[] => {
    const release = ofMeeting.get(meetingId)
    const newer = release && (release.approvedAt ?? 0) >= (published?.publishedAt ?? 0)
    const printed = records.filter((record) => record.meetingId === meetingId)
    const same = (record: PrintedRecord): boolean =>
      newer ? record.releaseNumber === release.number : record.versionNumber === published?.number
    // The usual case: everything was printed from the latest plan.
    if (printed.every(same)) return []
    const plan = newer ? planOfRelease(releaseFormat.open(release.snapshot)) : published?.plan
    const meeting = plan?.meetings.find(({ id }) => id === meetingId)
    if (!plan || !meeting || meeting.cancelled) return []
    const found = staleOf(paperOf(plan, t), meetingId, printed)
    if (endedIds.includes(meetingId))
      found.cards = {
        ...found.cards,
        print: found.cards.print.filter(({ why }) => why.some((reason) => reason !== "post")),
      }
    if (found.cards.print.length + found.cards.remove.length + found.sheets.length === 0) return []
    const version = newer ? { release: release.number } : "latest"
    return [{ ...found, meetingId, title: meeting.title, version, records: printed }]
  })
}

/** How many cards and sheets of a meeting are outdated. */
export const countedStale = ({ meetingId, title, ...stale }: StaleMeeting): StalePrints => ({
  meetingId,
  title,
  ...staleCounts(stale),
})

const PROGRAMME_KINDS = ["schedule", "programme-grid", "room-signs", "session-lists"] as const
export type ProgrammeKind = (typeof PROGRAMME_KINDS)[number]

/** The documents of a whole event whose last print is compared with the newest version. */
export const COMPARED_KINDS = [...PROGRAMME_KINDS, "slips"] as const

/** What each paper of the programme says, without its version and time of printing. */
const CONTENTS: Record<ProgrammeKind, (paper: Paper) => unknown> = {
  schedule: (paper) => {
    if (!ASSEMBLIES[assemblyOn(paper).assembly].followsCongressRules) return programmeList(paper).days
    const { days, rooms } = scheduleDocument(paper)
    return [days, rooms]
  },
  "programme-grid": (paper) => programmeGrid(paper)?.pages,
  "room-signs": (paper) => roomSigns(paper)?.signs,
  "session-lists": (paper) => sessionLists(paper)?.lists,
}

/** The checks compare the same plans again after every change to the draft, and long lists of names are slow to sort. */
const knownFingerprints = oncePer<PlanSnapshot, Map<string, string>>(() => new Map())

function fingerprintContents(kind: ProgrammeKind, paper: Paper): string {
  const known = knownFingerprints(paper.plan)
  const key = `${kind} ${paper.assembly}`
  const print = known.get(key) ?? fingerprint(JSON.stringify(CONTENTS[kind](paper) ?? null))
  known.set(key, print)
  return print
}

/** What changed in the documents of a whole event since they were last printed. */
export type StaleWhole = {
  /** The outdated papers of the programme. */
  programme: readonly ProgrammeKind[]
  /** Participation ids of the people whose slips are outdated. */
  slips: ReadonlySet<string>
}

/** Compares the plan `now` with the one from which each document was last printed; undefined: from none, or from this one. */
export function staleSince(
  printedFrom: (kind: (typeof COMPARED_KINDS)[number]) => PlanSnapshot | undefined,
  now: PlanSnapshot,
  t: DocumentWords,
  assembly: Assembly,
): StaleWhole {
  const isOutdated = (kind: ProgrammeKind): boolean => {
    const before = printedFrom(kind)
    const contentsIn = (plan: PlanSnapshot): string => fingerprintContents(kind, { ...paperOf(plan, t), assembly })
    return before !== undefined && contentsIn(before) !== contentsIn(now)
  }
  const slips = printedFrom("slips")
  return { programme: PROGRAMME_KINDS.filter(isOutdated), slips: slips ? changedSlips(slips, now) : new Set() }
}
