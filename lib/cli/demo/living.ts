import { eventSettings } from "@/lib/core/events/schema"
import { updateSettings } from "@/lib/core/events/store/update"
import { dayAfter } from "@/lib/kernel/when/days"
import { DEFAULT_ZONE, dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { type DemoAccess, demoAccess, demoUsers } from "../demo-data"
import { sessionStart } from "./days"
import { DEMO_TITLE, loadSession } from "./load-session"
import { must } from "./must"
import type { DemoOffice } from "./office"
import { busesAndMeals } from "./parts/buses-and-meals"
import { peopleToTell } from "./parts/by-hand"
import { carAccounts } from "./parts/car-accounts"
import { cars } from "./parts/cars"
import { comingSession } from "./parts/coming-session"
import { committeeMeetings } from "./parts/committee-meetings"
import { sessionCosts } from "./parts/costs"
import { deputyRecords } from "./parts/deputy-records"
import { directory } from "./parts/directory"
import { followUpItems } from "./parts/follow-up"
import { lastSession } from "./parts/last-session"
import { lodging } from "./parts/lodging"
import { sessionMails } from "./parts/mails"
import { minutesAndBulletins } from "./parts/minutes"
import { neighbours, screens } from "./parts/neighbours"
import { officeDuty } from "./parts/office-duty"
import { premises } from "./parts/premises"
import { projects } from "./parts/projects"
import { replies } from "./parts/replies"
import { sessionRota } from "./parts/rota"
import { sessionPapers } from "./parts/session-papers"
import { signedScan } from "./parts/signed-scan"
import { suggestions } from "./parts/suggestions"
import { thisWeek } from "./parts/this-week"
import { tokens } from "./parts/tokens"
import { unitMeeting } from "./parts/unit-meeting"
import { veterans } from "./parts/veterans"
import { visits } from "./parts/visits"
import { yearPlan } from "./parts/year-plan"
import { demoRoster } from "./sample-files"

/** Each part may use what those before it have made. To add one, write its file in parts/ and name it here. */
const PARTS: readonly ((office: DemoOffice) => Promise<void>)[] = [
  premises,
  directory,
  lastSession,
  committeeMeetings,
  minutesAndBulletins,
  comingSession,
  lodging,
  sessionPapers,
  thisWeek,
  unitMeeting,
  officeDuty,
  cars,
  carAccounts,
  veterans,
  busesAndMeals,
  sessionCosts,
  visits,
  followUpItems,
  replies,
  suggestions,
  projects,
  deputyRecords,
  neighbours,
  screens,
  yearPlan,
  signedScan,
  tokens,
  sessionRota,
  sessionMails,
  peopleToTell,
]

/** Deputies are told of a session a month ahead, and its paper is still to be signed. */
const DAYS_TO_SESSION = 35

/**
 * Loads a whole office through the product's own stores, with dates counted from today. Its mails go
 * to the demo's mailbox. A database that holds the sample session is left as it is.
 */
export async function loadLivingDemo(onProgress?: (done: number, all: number) => void): Promise<DemoAccess> {
  const users = await demoUsers()
  const known = await db().event.findFirst({ where: { title: DEMO_TITLE } })
  if (known) return demoAccess(users, known.id)
  const today = dayOf(clock.now(), DEFAULT_ZONE)
  const firstDay = sessionStart(dayAfter(today, DAYS_TO_SESSION), 1)
  const all = PARTS.length + 1
  onProgress?.(0, all)
  const { id: eventId } = await loadSession(users, firstDay, await demoRoster())
  const access = await demoAccess(users, eventId)
  const { settings } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  const reachable = { ...eventSettings.parse(settings), contactName: "大会秘书处", contactPhone: "0555-0000188" }
  must("contact", await updateSettings(must("organiser", users.get("ORGANISER")), eventId, reachable))
  const office: DemoOffice = {
    now: clock.now(),
    today,
    users,
    organiser: must("organiser", users.get("ORGANISER")),
    checker: must("checker", users.get("CHECKER")),
    clerk: must("clerk", users.get("CLERK")),
    session: { eventId, firstDay },
  }
  for (const [at, part] of PARTS.entries()) {
    if (at % 5 === 0) onProgress?.(at + 1, all)
    await part(office)
  }
  onProgress?.(all, all)
  // Whoever tries the demo takes back what they have done, not how it was made.
  await db().step.deleteMany()
  return access
}
