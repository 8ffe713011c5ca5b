import { Vocabulary } from "@/lib/core/imports/rules/headings"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { JOIN_FIELDS } from "@/lib/kernel/joining/details"
import type { MeetingPlan } from "../../schema"
import { kindFromWords } from "../../schema/kinds"
import type { ImportedMeeting } from "./by-hand"
import { SCHEDULE_COLUMNS } from "./fields"

// How a file updates the sessions that were imported before they had speakers, descriptions, tracks and several rooms.

/** Every import since then records the speakers, also where there are none. */
export const isFromEarlierRelease = ({ title, speaker }: ImportedMeeting): boolean =>
  title !== undefined && speaker === undefined

const STORED_IN = { speaker: "chair", moderator: "chair", description: "note" } as const

/** The columns of a file, and those in which an earlier release stored them. These count as blank, so that the copy goes. */
export function withFormerColumns(columns: ReadonlySet<string>, imported: ImportedMeeting): ReadonlySet<string> {
  if (!isFromEarlierRelease(imported)) return columns
  const former = Object.entries(STORED_IN).filter(([field, part]) => columns.has(field) && imported[part] !== undefined)
  return new Set([...columns, ...former.map(([, part]) => part)])
}

const HEADINGS = new Vocabulary({ columns: SCHEDULE_COLUMNS, main: "title" })

/** The kept columns without those that the file now fills a field from. */
export const withoutNewFields = (kept: KeptColumns, columns: ReadonlySet<string> | undefined): KeptColumns =>
  kept.filter(
    ({ heading }) =>
      !HEADINGS.fieldsOf(heading).some(
        (field) => ["track", "description", ...JOIN_FIELDS].includes(field) && columns?.has(field),
      ),
  )

/** A stored "Workshop" keeps its value, although that word now names a kind. */
export const keepStoredKind = (read: string, stored: string): string => (kindFromWords(stored) === read ? stored : read)

/** The further rooms of a session, without those that are held by the copies which an earlier release made of it. */
export const withoutRoomsOfCopies = (
  roomIds: readonly string[],
  found: MeetingPlan,
  existing: readonly MeetingPlan[],
): string[] =>
  roomIds.filter(
    (id) =>
      found.otherRoomIds?.includes(id) ||
      !existing.some(
        (other) =>
          other.roomId === id &&
          other.id !== found.id &&
          other.from === found.from &&
          other.to === found.to &&
          other.title.startsWith(found.title) &&
          !other.cancelled,
      ),
  )
