import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { createEvent } from "@/lib/core/events/store/create"
import { beginNewOffice } from "@/lib/core/office/store/settings"
import type { UserActor } from "@/lib/kernel/actor"
import { type OfficeProfile, setOfficeProfile } from "@/lib/kernel/office-profile"
import { dayAfter, weekdayOf } from "@/lib/kernel/when/days"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { createTaskInput } from "@/lib/session/tasks/schema"
import { createTask } from "@/lib/session/tasks/store/plan"
import { sendTaskNow } from "@/lib/session/tasks/store/send-now"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { reportChange } from "@/lib/workflows/late-change/store/report"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { setUpOffice } from "@/lib/workflows/start/store/office"
import { type DemoAccess, demoPassword, demoUser } from "../../demo-data"
import { LONE_ORGANISER } from "../accounts"
import { importRoomsFile, importRosterFile, importScheduleFile } from "../import-files"
import { deliverMails } from "../mailbox"
import { must } from "../must"
import { sample } from "../sample-files"
import { collectAnswers } from "./answers"
import { drawDinner } from "./dinner"
import { prepareMails } from "./mails"
import { attachPapers } from "./papers"
import { writeProgramme } from "./programme"
import { rosterVolunteers } from "./volunteers"

const PROFILE: OfficeProfile = { language: "en", country: "GB", zone: "Europe/London", organisation: "other" }
const SATURDAY = 6

/** `day` counts from the event's first day. */
const TASKS = [
  { title: "Send dietary needs to the caterer", owner: "Priya Nair", day: -8, time: "17:00" },
  { title: "Print the badges", owner: "Tom Reyes", day: -2, time: "17:00" },
  { title: "Put out the place cards", owner: "Tom Reyes", day: 0, time: "08:30" },
  { title: "Test the microphones", owner: "Ben Sutton", day: 0, time: "08:45" },
] as const

const findAttendee = async (eventId: string, name: string): Promise<string> =>
  (await db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })).id

const readEvent = async (organiser: UserActor, eventId: string): Promise<EventHead> =>
  must("event", (await eventFor(organiser, eventId)) ?? undefined).event

async function assignTasks(organiser: UserActor, { id: eventId, startsOn, zone }: EventHead): Promise<void> {
  for (const { title, owner, day, time } of TASKS) {
    const dueAt = instantOf(dayAfter(startsOn, day), time, zone)?.toISOString()
    const ownerId = await findAttendee(eventId, owner)
    const task = {
      eventId,
      title,
      ownerId,
      dueAt,
      proof: "tick",
      standard: "",
      meetingId: null,
      helperIds: [],
      priority: 2,
    }
    must(title, await createTask(organiser, createTaskInput.parse(task)))
  }
}

/** Without this the owners' mails would wait for the job, or at night for the morning. */
async function tellOwners(organiser: UserActor, eventId: string): Promise<void> {
  for (const { id: taskId } of await db().task.findMany({
    where: { eventId, ownerId: { not: null } },
    orderBy: { dueAt: "asc" },
  }))
    must("task mail", await sendTaskNow(organiser, { eventId, taskId }, clock.now()))
}

/** A late change: somebody sends a colleague instead. */
async function sendSubstitute(organiser: UserActor, event: EventHead): Promise<void> {
  const who = await findAttendee(event.id, "Arthur Adeyemi")
  const colleague = { name: "Grace Linley", post: "Trustee", email: "grace.linley@example.org" }
  const happened = { what: "substitute", who, scope: "event", reason: "Working abroad", ...colleague }
  const change = changeInput.parse({ eventId: event.id, happened })
  const now = clock.now()
  must("late change", await editPlan(reportChange)(organiser, change, now))
  const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: event.id } })
  must(
    "late change",
    await publishDraft(organiser, { eventId: event.id, draftRevision, number: 2, answerBy: null }, now),
  )
}

/** Plans and publishes the assembly, then adds a committee in a room that is taken, so that there is a conflict to resolve. */
async function planAssembly(organiser: UserActor): Promise<void> {
  const today = dayOf(clock.now(), PROFILE.zone)
  const saturday = dayAfter(today, 21 + SATURDAY - weekdayOf(today))
  const isAtChristmas = saturday.slice(5) > "12-19" || saturday.slice(5) < "01-04"
  const startsOn = isAtChristmas ? dayAfter(saturday, 21) : saturday
  const title = `General Assembly ${startsOn.slice(0, 4)}`
  const details = { title, shortTitle: "", startsOn, endsOn: dayAfter(startsOn, 1), zone: PROFILE.zone }
  const { eventId } = must("event", await createEvent(organiser, details, initialSettings()))
  const importProgramme = async (withConflict: boolean): Promise<unknown> =>
    must(
      "programme",
      await importScheduleFile(organiser, eventId, writeProgramme(startsOn, { withConflict }), "programme.csv"),
    )

  must("rooms", await importRoomsFile(organiser, sample("rooms.csv", "assembly"), "rooms.csv"))
  must("people", await importRosterFile(organiser, eventId, sample("people.csv", "assembly"), "people.csv"))
  await importProgramme(false)
  await collectAnswers(organiser, eventId)
  must("seats", await seatEverybody(organiser, { eventId }))
  await drawDinner(organiser, eventId)
  await assignTasks(organiser, await readEvent(organiser, eventId))
  await attachPapers(organiser, eventId)
  await prepareMails(organiser, eventId)
  const { draftRevision } = await readEvent(organiser, eventId)
  must("publishing", await publishDraft(organiser, { eventId, draftRevision, number: 1, answerBy: null }, clock.now()))
  await tellOwners(organiser, eventId)
  await deliverMails()
  await sendSubstitute(organiser, await readEvent(organiser, eventId))
  await deliverMails()
  await rosterVolunteers(organiser, await readEvent(organiser, eventId))
  await importProgramme(true)
  // Undo starts with the visitor's own changes.
  await db().step.deleteMany({ where: { eventId } })
}

/** Loads the English demo into an empty database, and says how to sign in. One that is loaded already stays as it is. */
export async function loadAssembly(): Promise<DemoAccess> {
  const isEmpty = (await db().user.count()) === 0
  const organiser = await demoUser(LONE_ORGANISER)
  if (isEmpty) {
    await transaction((tx) => beginNewOffice(tx, PROFILE))
    setOfficeProfile(PROFILE)
    must("office", await setUpOffice(organiser, { name: "Federation of Community Gardens", settingUp: false }))
    await planAssembly(organiser)
  }
  const attendee = await db().participation.findFirst({
    where: { person: { name: "Amelia Abbott" } },
    orderBy: { id: "asc" },
  })
  const links = attendee && (await linkTokensFor(organiser, attendee.eventId, [attendee.id]))
  const { loginName, words: role } = LONE_ORGANISER
  return {
    accounts: [{ loginName, password: demoPassword(loginName), role }],
    delegateLink: (links?.ok && links.value[0]?.path) || null,
  }
}
