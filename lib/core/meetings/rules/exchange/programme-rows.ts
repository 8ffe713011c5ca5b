import type { RoomDto } from "@/lib/core/venues/schema"
import { enumerated } from "@/lib/kernel/listed"
import type { PreviewRow, SheetInfo } from "@/lib/kernel/sheets/import"
import { matchedRoomTitle } from "./match-rooms"
import type { ProgrammePlan } from "./plan-programme"
import type { Programme } from "./programme"

/** The fields of a programme, as columns of a schedule. Times and people stand in what was read. */
const COLUMNS = { title: 0, kind: 1, room: 2, note: 3 } as const

/** The whole file as one sheet without choices. */
export const programmeSheet = (programme: Programme, name: string): SheetInfo => ({
  index: 0,
  include: true,
  kind: "programme",
  headerRow: 0,
  mapping: { ...COLUMNS },
  name,
  hidden: false,
  rowCount: programme.meetings.length,
  head: [],
  unmapped: [],
})

/** All meetings of the file with what they were read as and what would happen to them, in the file's order. */
export const programmeRows = ({ items }: ProgrammePlan, rooms: readonly RoomDto[]): PreviewRow[] =>
  items.map(({ said, action, values, changes, byHand, problems }, index) => {
    const { title, kind, room, note, from, to, people } = said
    const cells = { title: title.slice(0, 200), kind, room, note: note.slice(0, 200) }
    return {
      sheet: 0,
      row: index + 1,
      status: action === "skip" ? "unchanged" : action,
      changes,
      problems,
      ...(byHand.length > 0 ? { byHand } : {}),
      cells: Object.fromEntries(Object.entries(cells).filter(([, text]) => text !== "")),
      read: {
        times: [{ from, to }],
        room: matchedRoomTitle(values.room, rooms),
        people: enumerated((people ?? []).map(({ name }) => name)),
      },
    }
  })
