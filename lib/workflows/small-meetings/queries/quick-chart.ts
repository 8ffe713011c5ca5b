import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeZone } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { wordsFor } from "@/lib/platform/messages"
import { buildDocument } from "@/lib/session/documents/rules/build"
import type { Paper } from "@/lib/session/documents/rules/paper"
import { singleMeetingSnapshot } from "@/lib/session/documents/rules/single-meeting"
import { documentInput } from "@/lib/session/documents/schema"
import { mayHoldMeetings } from "../policy"
import { type QuickSeating, seatInTypedOrder } from "../rules/quick-chart"
import { MOST_ON_A4 } from "../rules/seating-defaults"
import type { PastedName } from "../schema/people"
import { MAX_QUICK_PEOPLE, type QuickChartInput } from "../schema/quick-chart"
import { readNamesAside } from "./pasted-text"

export type QuickChart = {
  /** Null without a readable name. */
  seating: QuickSeating | null
  /** Lines and words that are not on the chart. */
  unread: string[]
  /** Marked as absent, and not seated. */
  away: string[]
  /** Listed again, and seated each time, because they may be namesakes. */
  repeated: string[]
}

const getsSeat = ({ doubt }: PastedName): boolean => doubt === null || doubt === "repeated"

/** Seats pasted names. Reads no records and stores nothing. */
export async function previewQuickChart(
  actor: UserActor,
  input: QuickChartInput,
  locale: Locale,
): Promise<Outcome<QuickChart>> {
  if (!mayHoldMeetings(actor)) return refuse({ code: "not_allowed" })
  const hosts = await readNamesAside(input.names)
  const visitors = await readNamesAside(input.visitors)
  const all = [...hosts.names, ...visitors.names]
  const count = all.filter(getsSeat).length
  if (count > MAX_QUICK_PEOPLE) return refuse({ code: "meeting_too_large", most: MAX_QUICK_PEOPLE })
  const namesWith = (...doubts: PastedName["doubt"][]): string[] =>
    all.filter(({ doubt }) => doubts.includes(doubt)).map(({ name }) => name)
  const floor = wordsFor(locale, "smallMeetings")("quick.floor")
  return accept({
    seating:
      count === 0
        ? null
        : seatInTypedOrder(input, hosts.names.filter(getsSeat), visitors.names.filter(getsSeat), floor),
    unread: [
      ...namesWith("unreadable", "group", "units"),
      ...hosts.unread,
      ...visitors.unread,
      ...all
        .filter((person) => getsSeat(person) && ![person.unit, person.post].join(" ").includes(person.remark))
        .map(({ remark }) => remark),
    ],
    away: namesWith("away"),
    repeated: namesWith("repeated"),
  })
}

/** The chart and the place cards in one PDF. It contains only what the actor typed, so it is not in the audit log. */
export async function printQuickChart(
  actor: UserActor,
  input: QuickChartInput,
  now: Date,
  locale: Locale,
): Promise<Outcome<{ fileName: string; base64: string }>> {
  const chart = await previewQuickChart(actor, input, locale)
  if (!chart.ok) return chart
  const { seating } = chart.value
  if (!seating) return refuse({ code: "bad_input", fields: ["names"] })
  const t = wordsFor(locale, "smallMeetings")
  const title = input.title || t("quick.untitled")
  const attend = seating.roster.map(({ id }) => id)
  const { snapshot, meetingId } = singleMeetingSnapshot(
    {
      ...seating,
      meeting: { id: "meeting", title, kind: "OTHER", startsAt: null, endsAt: null, attend, chairs: [], speakers: [] },
    },
    now,
    officeZone(),
  )
  const paper: Paper = {
    plan: snapshot,
    version: null,
    small: true,
    assembly: "ordinary",
    now,
    author: actor.name,
    locale,
    t: wordsFor(locale, "documents"),
  }
  const size = attend.length <= MOST_ON_A4 ? "a4" : "a3"
  const parts = ["seat-chart", "name-cards"]
    .map((kind) =>
      buildDocument(
        paper,
        documentInput.parse({ kind, meeting: meetingId, size, posts: kind === "name-cards" ? "all" : "none" }),
        new Map(),
      ),
    )
    .filter((part) => part !== null)
  const bytes = await aside("renderParts", parts, { tags: false })
  return accept({ fileName: `${t("quick.file", { title })}.pdf`, base64: bytes.toString("base64") })
}
