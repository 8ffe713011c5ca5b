import { readFileSync } from "node:fs"
import { optionsOf } from "@/lib/cli/conflicts/options"
import { roomNamed } from "@/lib/cli/conflicts/own-names"
import { readPlan } from "@/lib/cli/conflicts/read-plan"
import { tablesOf } from "@/lib/cli/files/tables"
import { programmeImporter } from "@/lib/core/meetings/rules/exchange/judge"
import { isProgramme, readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { MINUTES_UNTIL_ANSWERED } from "@/lib/core/meetings/rules/import/ask-minutes"
import { sheetContext } from "@/lib/core/meetings/rules/import/by-values"
import { judgeSchedule } from "@/lib/core/meetings/rules/import/judge"
import { SCHEDULE } from "@/lib/core/meetings/rules/import/list"
import { personNamed } from "@/lib/core/meetings/rules/unlisted"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { dayOf, stampOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { readSheets } from "./read"

const zone = "Asia/Shanghai"
const stamp = (minutes: number | null) => (minutes === null ? "" : stampOf(fromMinutes(minutes), zone))

function lineOf({ title, from, to, scopes }, room: string | null | undefined, participants): string {
  const people = participants.filter(({ id }) => scopes.some(({ participationId }) => participationId === id))
  return [title, `${stamp(from)}-${stamp(to).slice(11)}`, room, people.map(({ name }) => name).sort()].join("|")
}

/** A schedule as `huiwu conflicts` reads it, with a line for each meeting. */
export async function byCommand(...argv: string[]) {
  const { plan, asides } = await readPlan(optionsOf(argv))
  return {
    plan,
    asides,
    people: plan.participants.map(({ name }) => name),
    meetings: plan.meetings.map((meeting) => lineOf(meeting, meeting.roomId, plan.participants)),
  }
}

/** The same as the page previews it. With `isQuick`, unknown rooms are created without a question. */
export async function onPage(
  file: string | Table,
  { people = [], rooms: names = [], answers = {}, isQuick = true } = {},
) {
  const participants = people.map((name) => personNamed(name, name))
  const roster = { groups: [], participants }
  const rooms = names.map(roomNamed)
  const creatable = { venueId: "venue", capacity: 50 }
  const house = {
    existing: [],
    imported: new Map(),
    rooms,
    venues: [],
    creatable,
    assumed: isQuick ? creatable : undefined,
  }
  const sheets = sheetContext(rooms, roster)
  if (typeof file === "string" && isProgramme({ name: file, bytes: readFileSync(file) })) {
    const event = { zone, startsOn: "2027-01-01", endsOn: "2027-12-31" }
    const programme = readProgramme(readFileSync(file), {
      zone,
      window: null,
      isRoom: sheets.isRoom,
      minutes: MINUTES_UNTIL_ANSWERED,
    })
    const { list, judge } = programmeImporter(programme, sheets, { ...house, participants, event, kindNames: {} })
    const read = readSheets(list, sheets, [{ sheet: file, rows: [] }], { judge, answers })
    return {
      ...read,
      meetings: read.writes.items.map(({ values }) =>
        lineOf(values, values.room.name ?? values.room.roomId, participants),
      ),
    }
  }
  const days = { zone, startsOn: null, endsOn: null, today: dayOf(clock.now(), zone) }
  const context = { ...sheets, ...days, rooms, roster, knownCodes: [], kindNames: {} }
  const judge = (rows, ask) => judgeSchedule(rows, ask, context, house)
  const read = readSheets(
    SCHEDULE,
    sheets,
    typeof file === "string" ? [...(await tablesOf(file, { answers: [], locale: "en" }))] : [file],
    {
      judge,
      answers,
    },
  )
  const roomOf = ({ roomId }) => read.writes.newRooms.find(({ key }) => key === roomId)?.name ?? roomId
  return { ...read, meetings: read.writes.items.map(({ entry }) => lineOf(entry, roomOf(entry), participants)) }
}
