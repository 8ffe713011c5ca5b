import { createEvent } from "@/lib/core/events/store/create"
import { putMember } from "@/lib/core/events/store/members"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { parseHall } from "@/lib/core/venues/rules/hall-check"
import { saveHall } from "@/lib/core/venues/store/hall"
import type { Role, UserActor } from "@/lib/kernel/actor"
import { dayAfter } from "@/lib/kernel/when/days"
import { db } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { importRoomsFile, importRosterFile, importScheduleFile } from "./import-files"
import { must } from "./must"
import { publishFirstVersion } from "./publish-first"
import { repairSchedule } from "./repair-schedule"
import { SAMPLE_FIRST_DAY, sample, sampleSchedule } from "./sample-files"
import { seatMeetings } from "./seat-meetings"
import { shareOutTasks } from "./share-out-tasks"

export const DEMO_TITLE = "云溪县第十九届人民代表大会第二次会议"

/** The rooms with a hall, and the file of its description. */
const HALLS = { 大礼堂: "hall.json", 主席团会议室: "presidium-room.json", 多功能厅: "banquet-hall.json" }

/**
 * Loads the sample session from spreadsheets as an office would: people, hall, seats, tasks, and a first published
 * version. Then loads the original schedule with its five errors, so that there is something to find and fix.
 */
export async function loadSession(
  users: ReadonlyMap<Role, UserActor>,
  firstDay: string = SAMPLE_FIRST_DAY,
  roster: SpreadsheetFile = { name: "roster.xlsx", bytes: sample("roster.xlsx") },
): Promise<{ id: string }> {
  const organiser = must("organiser", users.get("ORGANISER"))
  const checker = must("checker", users.get("CHECKER"))
  must("rooms", await importRoomsFile(organiser, sample("rooms.xlsx"), "rooms.xlsx"))
  for (const [name, file] of Object.entries(HALLS)) {
    const room = await db().room.findFirstOrThrow({ where: { name } })
    const hall = must(file, parseHall(sample(file).toString("utf8")))
    must(file, await saveHall(organiser, room.id, hall))
  }

  const { eventId } = must(
    "event",
    await createEvent(organiser, {
      title: DEMO_TITLE,
      shortTitle: "县十九届人大二次会议",
      startsOn: firstDay,
      endsOn: dayAfter(firstDay, 3),
      zone: "Asia/Shanghai",
    }),
  )
  await admitAccounts(users, eventId)
  const schedule = await sampleSchedule(firstDay)
  must("roster", await importRosterFile(organiser, eventId, roster.bytes, roster.name))
  must("schedule", await importScheduleFile(organiser, eventId, schedule.bytes, schedule.name))
  await repairSchedule(organiser, eventId, firstDay)
  await writeOpeningAgenda(organiser, eventId, "4")
  await seatMeetings(organiser, eventId)
  await shareOutTasks(organiser, eventId)
  await publishFirstVersion(organiser, checker, eventId)
  must("schedule", await importScheduleFile(organiser, eventId, schedule.bytes, schedule.name))
  // Whoever tries the sample takes back what they have done, not how it was made.
  await db().step.deleteMany({ where: { eventId } })
  return { id: eventId }
}

/** Makes the other accounts members of the organiser's event. */
export async function admitAccounts(users: ReadonlyMap<Role, UserActor>, eventId: string): Promise<void> {
  const organiser = must("organiser", users.get("ORGANISER"))
  for (const role of ["CHECKER", "CLERK", "DOOR"] as const) {
    const member = must(role, users.get(role))
    must(
      "member",
      await putMember(organiser, { eventId, userId: member.id, areas: role === "CLERK" ? ["tasks", "notices"] : [] }),
    )
  }
}

/** The agenda of a session's opening. The sample's list has no 县长, so the speaker is written with his name. */
export async function writeOpeningAgenda(organiser: UserActor, eventId: string, code: string): Promise<void> {
  const { id: meetingId, revision } = await db().meeting.findFirstOrThrow({ where: { eventId, code } })
  const items = [
    { title: "听取政府工作报告", minutes: 80, speaker: "县长高明远" },
    { title: "审查计划草案和预算草案", minutes: 20, speaker: "" },
    { title: "表决大会选举办法", minutes: 12, speaker: "" },
  ]
  must("agenda", await setAgenda(organiser, { eventId, meetingId, revision, items }))
}
