import { staleMeetings } from "@/lib/documents/queries/stale-prints"
import { type DocumentAsk, documentAsk } from "@/lib/documents/schema"
import { type PrintedFile, type PrintRefusal, printTogether } from "@/lib/documents/store/print"
import { asksOf } from "@/lib/documents/store/reprint"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { changesOf } from "../queries/desk"
import { peopleNamed } from "../rules/record"
import { changeSheet } from "../rules/sheet"

/**
 * Everything on paper that one late change needs, as one PDF in the order in which it is carried round: what has changed,
 * then for each meeting, by time, the cards to touch, new cards, outdated sheets and its sign-in sheet. Each is recorded
 * like a print of its own. Only for those who run the event.
 */
export async function printChange(
  actor: UserActor,
  { eventId, changeId }: { eventId: string; changeId: string },
  when: { now: Date; locale: Locale },
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await changesOf(actor, eventId, changeId)
  const [change] = found?.changes ?? []
  if (!found || !change) return refuse({ code: "no_such_event" })
  const { record, version } = change
  const source: DocumentAsk["version"] = version?.number ?? "draft"
  const ids = new Set(record.meetings.map(({ meetingId }) => meetingId))
  const stale =
    source === "draft" ? [] : (await staleMeetings(found.event)).filter((meeting) => ids.has(meeting.meetingId))
  const outdated = new Map(stale.map((meeting) => [meeting.meetingId, asksOf(meeting)]))
  const inTime = [...record.meetings].sort((a, b) => (a.startsAt ?? "~").localeCompare(b.startsAt ?? "~"))
  const asks = inTime.flatMap(({ meetingId: meeting }) => {
    const known = (outdated.get(meeting) ?? []).filter(({ kind }) => kind !== "sign-in")
    return [...known, { ...documentAsk.parse({ kind: "sign-in", meeting }), version: source }]
  })
  const listed = new Set(asks.flatMap(({ kind, meeting }) => (kind === "card-changes" && meeting ? meeting : [])))
  return printTogether(
    actor,
    eventId,
    {
      subjectId: changeId,
      version: source,
      first: (paper) => ({ template: "late-change", data: changeSheet(paper, record, listed) }),
      people: peopleNamed(record),
      asks,
      // Where time or place changes, every sheet says something else.
      signIn: record.places.length > 0 ? undefined : new Set(peopleNamed(record)),
      title: ({ t }) => t("title.lateChange", { name: record.subject.name, what: t(`change.what.${record.what}`) }),
    },
    when,
  )
}
