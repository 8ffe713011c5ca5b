import { vi } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { feedText } from "@/lib/session/itineraries/templates/feeds"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { personFeed } from "@/lib/workflows/personal-page/queries/person-feed"
import { switchOn } from "@/tests/store/core/channels/sending"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { weeklyOffice } from "../small-meetings/weekly"
import { accepted } from "./flow"
import { type Entry, entriesIn, inboxOf } from "./inbox"

const DETAILS = { joinUrl: "https://video.example.org/first", joinNumber: "111 222", joinPasscode: "first-code" }

/** `change` edits and announces. `announce` publishes the draft as it stands. */
type Organised = { change(data: object): Promise<unknown>; announce(): Promise<unknown> }

async function smallMeeting(rule: string): Promise<Organised> {
  const { hold, send, edit, on } = await weeklyOffice()
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  const { meetingId } = accepted(await hold({ rule, ...DETAILS }))
  await send(meetingId)
  return {
    change: async (data) => accepted(await edit(await on("2027-03-01"), rule ? "all" : "one", data)),
    announce: () => send(meetingId),
  }
}

async function event(sessions: readonly string[]): Promise<Organised> {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  const { actor, eventId, addPeople, publish } = await conference()
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  accepted(await addPeople("Name,Email\nAnn,ann@example.org\nBob,bob@example.org"))
  const file = ["Date,Start,End,Session,Room,Attendees", ...sessions.map((row) => `${THURSDAY},${row}`)]
  accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(file.join("\n")), "programme.csv"))
  const change = async (data: object): Promise<void> => {
    await db().meeting.updateMany({ where: { title: "Maps" }, data })
    await raiseDraft(db(), eventId)
    await publish()
  }
  await change(DETAILS)
  return { change, announce: publish }
}

const KINDS = {
  "a single meeting": () => smallMeeting(""),
  "a series": () => smallMeeting("FREQ=WEEKLY;BYDAY=MO;COUNT=3"),
  "an event's only session": () => event(["11:00,12:00,Maps,Hall,Ann"]),
  "one of several sessions": () => event(["11:00,12:00,Maps,Hall,Ann", "15:00,16:00,Coins,Hall,Ann"]),
  "an open session": () => event(["11:00,12:00,Maps,Hall,", "15:00,16:00,Coins,Hall,Ann"]),
}
export const ONLINE_KINDS = Object.keys(KINDS) as (keyof typeof KINDS)[]

/** A meeting with joining details, whose invitation Ann has received. */
export async function onlineMeeting(kind: keyof typeof KINDS) {
  const meeting = await KINDS[kind]()
  const inbox = inboxOf("Ann")
  const receive = (): Promise<string[]> => {
    const now = new Date(clock.now().getTime() + 20 * 60_000)
    vi.mocked(clock.now).mockReturnValue(now)
    return inbox.receive(now)
  }
  await receive()
  const { id } = await db().person.findFirstOrThrow({ where: { name: "Ann" } })
  /** The first entry of Ann's feed. */
  const feedEntry = async (): Promise<Entry> =>
    entriesIn(feedText(await personFeed(id), { ...entryWords("en"), kinds: {}, calendarName: String }))[0]
  return { ...meeting, receive, calendar: inbox.calendar, feedEntry }
}
