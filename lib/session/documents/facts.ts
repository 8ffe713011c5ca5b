import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { ClosedPart, EventPart, NowPart } from "@/lib/core/findings/rules/details"
import { endedMeetingIds } from "@/lib/core/findings/rules/ended"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { oncePer } from "@/lib/kernel/recent"
import { dated, millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { SeatingFacts } from "@/lib/seating/facts"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import type { itineraryTables } from "@/lib/session/itineraries/tables"
import type { PaperFacts } from "./checks"
import type { DocumentWords } from "./rules/paper"
import {
  countedStale,
  printedMeetings,
  type StaleMeeting,
  type StaleWhole,
  staleByPlan,
  staleSince,
} from "./rules/printed/outdated"
import { COMPARED_KINDS } from "./rules/printed/stale-sheets"
import { printedFormat, type StalePrints } from "./schema/printed"
import type { documentTables } from "./tables"

type Source = Rows<typeof documentTables & typeof itineraryTables>
const reads = { PrintRecord: "all", PlanVersion: ["number", "publishedAt"] } as const satisfies Reads<Source>
export type PrintRows = RowsRead<Source, typeof reads>
/** Only a file's row comes with its plan. */
type Version = PrintRows["PlanVersion"][number] & { readonly snapshot?: unknown }

/** The Chinese words of documents. */
export type WordsPart = { readonly documentWords: DocumentWords }

const newestFirst = ({ PrintRecord }: PrintRows): PrintRows["PrintRecord"] =>
  sortedBy(PrintRecord, ({ createdAt, id }) => [millisecondsOf(createdAt), id]).reverse()

/** The newest version if anything was printed, and for each of `COMPARED_KINDS` the older one from which it was printed last. */
function comparedVersions(rows: PrintRows): Record<string, Version | undefined> {
  const records = newestFirst(rows)
  const newest = records.length > 0 ? sortedBy(rows.PlanVersion, ({ number }) => [number]).at(-1) : undefined
  const printedFrom = (kind: string): Version | undefined => {
    const last = records.find((record) => record.kind === kind && record.versionNumber !== null)
    return rows.PlanVersion.find((version) => version.number === last?.versionNumber && version !== newest)
  }
  return { newest, ...Object.fromEntries(COMPARED_KINDS.map((kind) => [kind, printedFrom(kind)])) }
}

const planInRow = oncePer(({ snapshot }: Version): PlanSnapshot => planFormat.open(snapshot))

export type OutdatedPrints = { readonly meetings: readonly StaleMeeting[]; readonly whole: StaleWhole | null }

/** `known`: what an installation has found. The prints of an event file are compared with its versions alone. */
function facts(
  rows: PrintRows,
  {
    releases,
    stages,
    documentWords,
    plan,
    closedIds,
    now,
    event,
  }: EventPart & SeatingFacts & WordsPart & PlanPart & ClosedPart & NowPart,
  known?: OutdatedPrints,
): { prints: readonly StalePrints[]; papers: PaperFacts } {
  const records = newestFirst(rows).map((row) => ({
    ...dated(row, "createdAt"),
    contents: row.contents === null ? null : printedFormat.open(row.contents),
  }))
  function compareWithVersions(): OutdatedPrints {
    const { newest, ...older } = comparedVersions(rows)
    const published = newest ? { ...dated(newest, "publishedAt"), plan: planInRow(newest) } : null
    const printed = (kind: string): PlanSnapshot | undefined => older[kind] && planInRow(older[kind])
    const endedIds = endedMeetingIds({ plan, closedIds, now })
    return {
      meetings: printedMeetings(records, published, releases)
        .map((meeting) => staleByPlan(meeting, documentWords, endedIds.includes(meeting.meetingId)))
        .filter((meeting) => meeting !== null),
      whole: published && staleSince(printed, published.plan, documentWords, assemblyOf(event)),
    }
  }
  const { meetings, whole } = known ?? compareWithVersions()
  const cards = records.flatMap(({ kind, meetingId }) => (kind === "name-cards" && meetingId) || [])
  const withoutCard = stages.flatMap(({ meetingId, rostrum }) => {
    const own = records.filter((record) => record.meetingId === meetingId)
    // Nobody knows which cards an old print without contents had.
    if (!cards.includes(meetingId) || own.some(({ kind, contents }) => kind === "name-cards" && !contents)) return []
    const ids = new Set(
      own.flatMap(({ contents }) => (contents?.kind === "cards" ? contents.cards.map(({ id }) => id) : [])),
    )
    return rostrum.filter(({ id }) => !ids.has(id)).map(({ id }) => ({ meetingId, id }))
  })
  return {
    prints: meetings.map(countedStale),
    papers: {
      withCards: [...new Set(cards)],
      withoutCard,
      programme: whole?.programme ?? [],
      slips: whole?.slips.size ?? 0,
    },
  }
}

export const documentFacts = { reads, of: facts }
