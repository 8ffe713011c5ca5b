import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { printedRecords } from "@/lib/session/documents/queries/prints"
import { staleMeetings } from "@/lib/session/documents/queries/stale-prints"
import { staleWhole } from "@/lib/session/documents/queries/stale-whole"
import { type DocumentInput, documentInput } from "@/lib/session/documents/schema"
import type { PrintedRecord } from "@/lib/session/documents/schema/printed"
import { type PrintedFile, type PrintRefusal, printTogether } from "@/lib/session/documents/store/print"
import { asksOf } from "@/lib/session/documents/store/reprint"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadOrderedCards } from "@/lib/session/tasks/queries/ordered-cards"
import { changesOf } from "../queries/page-data"
import { appliedVersionFor, withReturnedSeats } from "../queries/result"
import { headingOf, peopleNamed } from "../rules/record"
import { changeSheet } from "../rules/sheet"

/** What the newest print of a document was made from, before version `number`. Undefined when there is none. */
function printedFrom(
  records: readonly PrintedRecord[],
  { kind, meeting }: Pick<DocumentInput, "kind" | "meeting">,
  number: number,
): { since: DocumentInput["version"]; choices: object } | undefined {
  const print = records.find(
    (record) => record.kind === kind && record.meetingId === meeting && (record.versionNumber ?? 0) < number,
  )
  return (
    print && {
      since: print.versionNumber ?? { release: print.releaseNumber ?? 0 },
      choices: print.contents?.choices ?? {},
    }
  )
}

/**
 * Everything on paper that one late change needs, or else the version with this id, as one PDF in the order in which it is carried round: what has changed,
 * then for each meeting, by time, the cards to touch, new cards, and the outdated pages of what was printed before. Each is
 * recorded like a print of its own. Only for those who run the event.
 */
export async function printChange(
  actor: UserActor,
  { eventId, changeId }: { eventId: string; changeId: string },
  when: { now: Date; locale: Locale },
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await changesOf(actor, eventId, changeId)
  const [change] = found?.changes ?? []
  const applied = found && !change ? await appliedVersionFor(actor, eventId, changeId) : null
  if (!found || !(change || applied)) return refuse({ code: "no_such_event" })
  const version = applied?.version ?? change?.version
  const record = change && (await withReturnedSeats(eventId, change))
  // Outdated prints are made anew from the newest version, so the sheet on top of them is too.
  const newest = (await latestPublished(db(), eventId))?.number ?? 0
  const source: DocumentInput["version"] = version?.number ? Math.max(version.number, newest) : "draft"
  const meetings =
    record?.meetings ??
    (await latestPublished(db(), eventId))?.snapshot.meetings.map(({ id, startsAt }) => ({
      meetingId: id,
      startsAt,
    })) ??
    []
  const ids = new Set(meetings.map(({ meetingId }) => meetingId))
  const stale =
    source === "draft" ? [] : (await staleMeetings(found.event)).filter((meeting) => ids.has(meeting.meetingId))
  const outdated = new Map(stale.map((meeting) => [meeting.meetingId, asksOf(meeting)]))
  const records = await printedRecords(eventId)
  const number = version?.number ?? Number.POSITIVE_INFINITY
  const inTime = [...meetings].sort((a, b) => (a.startsAt ?? "~").localeCompare(b.startsAt ?? "~"))
  const asks = inTime.flatMap(({ meetingId: meeting }) => {
    const known = (outdated.get(meeting) ?? []).filter(({ kind }) => kind !== "sign-in")
    // Indexes in several orders or sizes may come from different versions, and are printed whole.
    const [index, another] = new Set(
      records.flatMap((print) =>
        print.kind === "index" && print.meetingId === meeting ? JSON.stringify(print.contents?.choices) : [],
      ),
    )
    const sheets = known.map((input) =>
      input.kind === "index" && index && !another
        ? { ...input, since: printedFrom(records, input, number)?.since }
        : input,
    )
    // Of a sign-in list, only the sheets that differ are printed.
    const signIn = printedFrom(records, { kind: "sign-in", meeting }, number)
    return signIn
      ? [
          ...sheets,
          {
            ...documentInput.parse({ ...signIn.choices, kind: "sign-in", meeting }),
            version: source,
            since: signIn.since,
          },
        ]
      : sheets
  })
  const whole = await staleWhole(eventId)
  const listed = new Set(asks.flatMap(({ kind, meeting }) => (kind === "card-changes" && meeting ? meeting : [])))
  return printTogether(
    actor,
    eventId,
    {
      subjectId: changeId,
      version: source,
      own:
        record &&
        ((paper) => ({
          template: "late-change",
          data: changeSheet(paper, record, listed, change.byName, version?.number ?? null, whole),
        })),
      people: record ? peopleNamed(record) : [],
      asks,
      title: ({ t }) =>
        record
          ? t("title.lateChange", { name: record.subject.name, what: t(`change.what.${headingOf(record)}`) })
          : t("version", { number }),
    },
    { ...when, loadOrderedCards },
  )
}
