import { keptForExport } from "@/lib/core/imports/rules/kept"
import { writeFrabJson } from "@/lib/core/meetings/rules/exchange/write/frab-json"
import { writeFrabXml } from "@/lib/core/meetings/rules/exchange/write/frab-xml"
import type { Outgoing, OutgoingMeeting } from "@/lib/core/meetings/rules/exchange/write/outgoing"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { KindLabels } from "@/lib/core/meetings/schema/kinds"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { writeIcs } from "@/lib/platform/ics"
import type { SheetToWrite } from "@/lib/platform/xlsx"
import type { Billed } from "../rules/billed"
import { outgoingOf } from "../rules/outgoing"
import type { PlanSnapshot } from "../schema"

export const EXPORT_FORMATS = ["xml", "json", "ics", "xlsx"] as const
export type ExportFormat = (typeof EXPORT_FORMATS)[number]
/** The columns of the spreadsheet, as field names of the import. */
const USUAL_COLUMNS = [
  "code",
  "parent",
  "title",
  "kind",
  "day",
  "from",
  "to",
  "room",
  "scope",
  "chair",
  "note",
  "dress",
] as const
/** These follow, each only if a meeting has something in it. */
const PROGRAMME_COLUMNS = ["track", "speaker", "moderator", "description"] as const
export const EXPORT_COLUMNS = [...USUAL_COLUMNS, ...PROGRAMME_COLUMNS] as const
export type ExportWords = {
  title: string
  version: string
  /** The names of meeting kinds; undefined = the usual names. */
  kinds?: KindLabels
  columns: Readonly<Record<(typeof EXPORT_COLUMNS)[number], string>>
}

type TextWords = Pick<ExportWords, "title" | "version" | "kinds"> & { billed: (line: Billed) => string }

const roomsOf = ({ room, otherRooms }: Pick<OutgoingMeeting, "room" | "otherRooms">): string =>
  [room, ...otherRooms].join("; ")

function programmeCells({
  track,
  description,
  billed,
}: OutgoingMeeting): Record<(typeof PROGRAMME_COLUMNS)[number], string> {
  const namesOf = (wanted: Billed["billing"]): string =>
    billed.find(({ billing }) => billing === wanted)?.names.join("; ") ?? ""
  return { track, description, speaker: namesOf("SPEAKER"), moderator: namesOf("MODERATOR") }
}

/** The plan as a calendar that can be imported again without changes. */
function calendar(plan: Outgoing, { title, billed }: TextWords, stamp: Date): string {
  const entries = plan.meetings.flatMap(({ id, from, to, ...meeting }) =>
    from === null || to === null
      ? []
      : {
          uid: id,
          sequence: 0,
          stamp,
          start: fromMinutes(from),
          end: fromMinutes(to),
          title: meeting.title,
          place: roomsOf(meeting),
          text: [...meeting.billed.map(billed), meeting.note, meeting.description].filter(Boolean).join("\n"),
          track: meeting.track,
          kind: meeting.kind,
          cancelled: meeting.cancelled,
        },
  )
  return writeIcs(title, entries)
}

/** The plan as rows of a schedule, including headings and unscheduled meetings, in the columns the import reads, and with those that the `stored` meetings keep. */
export function scheduleSheet(
  plan: Outgoing,
  { title, columns }: ExportWords,
  stored: readonly MeetingPlan[] = [],
): SheetToWrite {
  const keeping = new Map(stored.map(({ id, keptColumns = [] }) => [id, { keptColumns }]))
  const kept = keptForExport([...keeping.values()])
  const widths: Partial<Record<string, number>> = { title: 40, room: 24, scope: 36, note: 40, description: 40 }
  const used = PROGRAMME_COLUMNS.filter((key) => plan.meetings.some((meeting) => programmeCells(meeting)[key] !== ""))
  return {
    name: title,
    columns: [
      ...[...USUAL_COLUMNS, ...used].map((key) => ({ header: columns[key], width: widths[key] ?? 12 })),
      ...kept.map(({ header }) => ({ header, width: 16 })),
    ],
    rows: plan.meetings
      .filter(({ cancelled }) => !cancelled)
      .map((meeting) => {
        const start = meeting.from === null ? null : fromMinutes(meeting.from)
        const end = meeting.to === null ? null : fromMinutes(meeting.to)
        const endDay =
          start && end && dayOf(end, plan.zone) !== dayOf(start, plan.zone) ? `${dayOf(end, plan.zone)} ` : ""
        return [
          ...[meeting.code, meeting.parentCode, meeting.title, meeting.kind, start ? dayOf(start, plan.zone) : ""],
          ...[start ? timeOf(start, plan.zone) : "", end ? `${endDay}${timeOf(end, plan.zone)}` : ""],
          ...[roomsOf(meeting), meeting.scopeText, meeting.chairText, meeting.note, meeting.dress],
          ...used.map((key) => programmeCells(meeting)[key]),
          ...kept.map(({ cell }) => cell(keeping.get(meeting.id) ?? { keptColumns: [] })),
        ]
      }),
  }
}

/** The plan as text in one of the formats. `words.version` names the version or marks the draft. */
export function exportText(
  snapshot: PlanSnapshot,
  format: Exclude<ExportFormat, "xlsx">,
  words: TextWords,
  stamp: Date,
): string {
  const plan = {
    ...outgoingOf(snapshot, words.version, { uuidOnly: format !== "ics", kinds: words.kinds }),
    title: words.title,
  }
  if (format === "ics") return calendar(plan, words, stamp)
  return format === "xml" ? writeFrabXml(plan) : writeFrabJson(plan)
}
