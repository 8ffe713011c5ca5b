import type { Billing } from "@/lib/core/meetings/rules/session-people"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { namesBeside } from "@/lib/core/people/rules/display-names"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { SessionLists } from "../../schema/programme"
import { countBlankLines } from "../blank-lines"
import { absencesOf, headOf, type Paper, peopleById, timeWords } from "../paper"
import { programmeDays, roomsWords } from "./sessions"

/** More rows than these are rendered session by session, which needs less memory. */
const MOST_ROWS_AT_ONCE = 3000

/** The lines that fill one page of a session that is open to all. */
const LINES_TO_SIGN = 24

/** True if a session has attendees, or is open to all and is no break, meal or registration. */
export const hasNameList = ({ attend, open, kind }: SnapshotMeeting): boolean =>
  open ? beginsTogether(kind) : attend.length > 0

/** The sessions that have a list of names, by time. */
export const sessionsWithLists = (paper: Paper, day?: string): SnapshotMeeting[] =>
  programmeDays(paper, day)
    .flatMap(({ sessions }) => sessions.map(({ meeting }) => meeting))
    .filter((meeting) => !meeting.cancelled && hasNameList(meeting))

function billingIn({ chair, speak, moderate = [] }: SnapshotMeeting, id: string): Billing | null {
  if (moderate.includes(id)) return "MODERATOR"
  if (chair.includes(id)) return "CHAIR"
  return speak.includes(id) ? "SPEAKER" : null
}

function listOf(paper: Paper, meeting: SnapshotMeeting): SessionLists["lists"][number] {
  const { plan, t } = paper
  const known = peopleById(paper)
  const people = [...new Set([...meeting.chair, ...meeting.speak, ...meeting.attend])].flatMap(
    (id) => known.get(id) ?? [],
  )
  const names = namesBeside(people, unitAndPost, paper.assembly)
  const { remarks, away, barredIds } = absencesOf(paper, meeting)
  const ordered = [...nameOrder(people, plan.event.settings)].map((person) => ({
    person,
    billing: billingIn(meeting, person.id),
  }))
  const count = people.filter(({ id }) => !away.has(id) && !barredIds.has(id)).length
  const audience = meeting.open ? t("openToAll") : t("programme.expected", { count })
  return {
    title: meeting.title,
    lines: [timeWords(paper, meeting), roomsWords(paper, meeting), audience].filter(Boolean),
    blankLines: meeting.open ? countBlankLines(people.length, LINES_TO_SIGN) : 0,
    rows: [...ordered.filter(({ billing }) => billing), ...ordered.filter(({ billing }) => !billing)].map(
      ({ person, billing }) => ({
        name: isPlaceholder(person) ? "" : (names.get(person.id) ?? person.name),
        post: unitAndPost(person) || person.groupName,
        remark: remarks.get(person.id) ?? (billing ? t(`programme.billing.${billing}`, { count: 1 }) : ""),
      }),
    ),
  }
}

/** The lists of names of all sessions, each with its speakers and chairs first. Null when no session has one on that `day`. */
export function sessionLists(paper: Paper, day?: string): SessionLists | null {
  const { plan, t } = paper
  const lists = sessionsWithLists(paper, day).map((meeting) => listOf(paper, meeting))
  if (lists.length === 0) return null
  const column = (key: "name" | "post" | "signature" | "remark"): string => t(`column.${key}`)
  return {
    head: headOf(paper, t("title.sessionLists", { event: plan.event.title }), ""),
    columns: { name: column("name"), post: column("post"), signature: column("signature"), remark: column("remark") },
    lists,
  }
}

export const listPieces = (data: SessionLists): SessionLists[] =>
  data.lists.reduce((sum, { rows, blankLines }) => sum + rows.length + blankLines, 0) > MOST_ROWS_AT_ONCE
    ? data.lists.map((list) => ({ ...data, lists: [list] }))
    : [data]
