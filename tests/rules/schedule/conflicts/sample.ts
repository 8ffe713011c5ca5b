import { readFileSync } from "node:fs"
import { REPAIRS } from "@/lib/cli/demo/repairs"
import type { ScheduleRead } from "@/lib/core/meetings/rules/import/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Category } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { readTables } from "@/lib/platform/xlsx"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { readScheduleTables } from "@/tests/support/imports/lists/schedule"
import { at, person, room } from "./plans"

const folder = "prisma/sample/county-session"
const open = async (name: string) => {
  const tables = await readTables({ name, bytes: readFileSync(`${folder}/${name}`) })
  if (!tables.ok) throw new Error(tables.refusal.code)
  return tables.value
}

/** A plain reading of the sample, independent of the product's own import of people and venues. */
async function readRoster() {
  const categories: Category[] = ["DEPUTY", "OBSERVER", "INVITED", "STAFF"]
  const tables = await open("roster.xlsx")
  return tables.flatMap((table, sheet) => {
    const head = sheet === 0 ? 1 : 0
    const columns = (table.rows[head] ?? []).map(textOf)
    return table.rows.slice(head + 1).flatMap((row, index) => {
      const at = (name: string): string => textOf(row[columns.indexOf(name)]).trim()
      if (at("姓名") === "") return []
      const groupName = at("代表团") || at("工作组")
      const category = categories[sheet] ?? "STAFF"
      const { 主席团: presidiumDuty, 执行主席分组: executiveGroup } = {
        主席团: at("主席团"),
        执行主席分组: at("执行主席分组"),
      }
      const duty = at("团内职务")
      return [
        person(`${category}${index + 1}`, {
          name: at("姓名").replace(/\s/g, ""),
          category,
          groupName,
          duty,
          presidiumDuty,
          executiveGroup,
        }),
      ]
    })
  })
}

async function readRooms(): Promise<RoomDto[]> {
  const [table] = await open("rooms.xlsx")
  return (table?.rows ?? []).slice(1).map((row) => {
    const [venue, name, floor, capacity, layout, setUp, clearAway, , , hours] = row.map(textOf)
    const [opensAt, closesAt] = (hours ?? "")
      .split("-")
      .map((clock) => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3)))
    return room(`${venue}/${name}`, {
      venueId: venue ?? "",
      venueName: venue ?? "",
      name: name ?? "",
      floor: floor ?? "",
      layouts: [{ layout: layout ?? "", capacity: Number(capacity) }],
      capacity: Number(capacity),
      setUpMinutes: Number(setUp),
      clearAwayMinutes: Number(clearAway),
      opensAt: opensAt ?? 0,
      closesAt: closesAt ?? 1440,
    })
  })
}

export async function samplePlan(): Promise<{ plan: ConflictPlan; read: ScheduleRead }> {
  const participants = await readRoster()
  const rooms = await readRooms()
  const tables = await open("schedule.xlsx")
  const groups = [...new Set(participants.map((one) => one.groupName))].filter((name) => name !== "")
  const roster = { groups: groups.map((name) => ({ name, shortName: "" })), participants }
  const days = { startsOn: "2027-01-12", endsOn: "2027-01-15" }
  const context = { zone: "Asia/Shanghai", ...days, rooms, roster, knownCodes: [], kindNames: {} }
  const read = readScheduleTables(tables, context)
  const meetings = read.entries.map((entry, position): MeetingPlan => {
    const { code: id, parentCode, ...rest } = entry
    const parentId = parentCode === "" ? null : parentCode
    return { ...rest, id, code: id, eventId: "e", parentId, position, cancelled: false, revision: 0, agenda: [] }
  })
  const travel = { "人民会堂>云溪宾馆": 15, "云溪宾馆>人民会堂": 15 }
  return { plan: { zone: "Asia/Shanghai", meetings, participants, rooms, travel, outside: [] }, read }
}

/** The sample as the demo shows it, without its errors. */
export async function repairedSample(): Promise<ConflictPlan> {
  const { plan } = await samplePlan()
  const meetings = plan.meetings.map((meeting): MeetingPlan => {
    const repair = REPAIRS.find(({ code }) => code === meeting.code)
    if (!repair) return meeting
    const { day, from, to, room } = repair
    const roomId = plan.rooms.find(({ name }) => name === room)?.id ?? null
    return { ...meeting, roomId, from: at(`${day} ${from}`), to: at(`${day} ${to}`) }
  })
  return { ...plan, meetings }
}
