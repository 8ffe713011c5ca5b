// @module-tag long
import ICAL from "ical.js"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { deleteMeeting } from "@/lib/core/meetings/store/remove"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import type { MailTransport } from "@/lib/platform/channels/sender"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { switchOn } from "@/tests/store/core/channels/sending"
import { conference, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { accepted } from "./flow"

freshDatabase({ forEachTest: true })
let now = NOW
beforeEach(() => {
  now = NOW
  vi.spyOn(clock, "now").mockImplementation(() => now)
})
afterEach(() => void vi.restoreAllMocks())

type Entry = {
  sequence: number
  cancelled: boolean
  start: number
  end: number
  title: string
  place: string
  text: string
}

/** The entries of a mail by UID: its invitation, and those of its file. */
function entriesIn({ calendar, files = [] }: Parameters<MailTransport["send"]>[0]): [string, Entry][] {
  const inFile = files
    .filter(({ filename }) => filename === "calendar.ics")
    .flatMap(({ content }) => ICAL.Component.fromString(String(content)).getAllSubcomponents("vevent"))
    .map((component): [string, Entry] => {
      const { uid, sequence, startDate, endDate, summary, location, description } = new ICAL.Event(component)
      const cancelled = component.getFirstPropertyValue("status") === "CANCELLED"
      const [start, end] = [startDate, endDate].map((time) => time.toJSDate().getTime())
      return [uid, { sequence, cancelled, start, end, title: summary, place: location ?? "", text: description ?? "" }]
    })
  return calendar ? [[calendar.uid, calendar], ...inFile] : inFile
}

/** A published conference whose only attendee applies each mail to her calendar. */
async function forum(heading: string, sessions: readonly string[]) {
  const { actor, eventId, addPeople, idOf, publish } = await conference()
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  accepted(await addPeople("Name,Email\nAnn Young,ann@example.org"))
  const addSessions = async (rows: readonly string[]) => {
    const file = [`Date,Start,End,Session,Room,${heading}`, ...rows.map((row) => `${THURSDAY},${row}`)]
    accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(file.join("\n")), "programme.csv"))
    await publish()
  }
  await addSessions(sessions)
  const entries = new Map<string, Entry>()
  const send: MailTransport["send"] = async (mail) => {
    for (const [uid, entry] of entriesIn(mail))
      if (entry.sequence >= (entries.get(uid)?.sequence ?? 0)) entries.set(uid, entry)
    return { sent: true }
  }
  async function calendar(): Promise<string[]> {
    now = new Date(now.getTime() + 3_600_000)
    await rewordOutbox(now)
    await drainOutbox(() => now, { send, close: vi.fn() })
    return [...entries.values()]
      .filter(({ cancelled }) => !cancelled)
      .map(({ start, end, title, place, text }) => {
        const hours = [start, end].map((time) => new Date(time).toISOString().slice(11, 16)).join("–")
        const rows = text.match(/\d\d:\d\d · .*/g)
        if (rows) return `${hours} Open: ${rows.join(", ")}`
        return [hours, title.replace("Forum · ", ""), place, ...(text.match(/Your role.*/) ?? [])].join(" · ")
      })
      .sort()
  }
  async function edit(title: string, data: object): Promise<void> {
    await db().meeting.updateMany({ where: { title }, data })
    await raiseDraft(db(), eventId)
    await publish()
  }
  async function move(way: string, from: string, room: string): Promise<void> {
    const { id: roomId } = await db().room.findFirstOrThrow({ where: { name: room } })
    const startsAt = new Date(`${THURSDAY}T${from}:00Z`)
    if (way === "review") return edit("Maps", { roomId, startsAt, endsAt: new Date(startsAt.getTime() + 3_600_000) })
    const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title: "Maps" } })
    const happened = { what: "time", meetingId, day: THURSDAY, from, roomId }
    accepted(await makeChange(actor, changeInput.parse({ eventId, happened }), now))
  }
  async function makeChair(title: string): Promise<void> {
    const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title } })
    const participationId = await idOf("Ann Young")
    await db().meetingScope.create({ data: { meetingId, role: "CHAIR", kind: "PERSON", participationId } })
    await raiseDraft(db(), eventId)
    await publish()
  }
  async function remove(title: string): Promise<void> {
    const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { title } })
    accepted(await editPlan(deleteMeeting)(actor, { eventId, meetingId, confirmed: true }))
    await publish()
  }
  return {
    addSessions,
    calendar,
    move,
    makeChair,
    remove,
    cancel: (title: string) => edit(title, { cancelledAt: now }),
  }
}

const REGISTRATION = "09:00,10:00,Registration,Hall,"
const OPEN_REGISTRATION = "09:00–10:00 Open: 09:00 · Registration · Hall"
const MAPS = "11:00,12:00,Maps,Hall,Ann Young"
const COINS = "15:00,16:00,Coins,Hall,Ann Young"

test.each(["review", "late change"])(
  "after a new room, a new time and a cancellation, somebody's mails add up to their schedule (%s)",
  async (way) => {
    const { calendar, move, cancel } = await forum("Speaker", [REGISTRATION, MAPS])
    const dayWith = (line: string) => [OPEN_REGISTRATION, `${line} · Your role: speaker`]
    expect(await calendar()).toEqual(dayWith("11:00–12:00 · Maps · Hall"))
    await move(way, "11:00", "Studio")
    expect(await calendar()).toEqual(dayWith("11:00–12:00 · Maps · Studio"))
    await move(way, "13:00", "Studio")
    expect(await calendar()).toEqual(dayWith("13:00–14:00 · Maps · Studio"))
    await cancel("Maps")
    expect(await calendar()).toEqual([OPEN_REGISTRATION])
  },
)

test("a session that was sent as an invitation stays one entry when another joins it", async () => {
  const { addSessions, calendar, move, cancel } = await forum("Attendees", [MAPS])
  expect(await calendar()).toEqual(["11:00–12:00 · Maps · Hall"])
  await addSessions([MAPS, COINS])
  expect(await calendar()).toEqual(["11:00–12:00 · Maps · Hall", "15:00–16:00 · Coins · Hall"])
  await move("late change", "13:00", "Studio")
  await cancel("Coins")
  expect(await calendar()).toEqual(["13:00–14:00 · Maps · Studio"])
  await cancel("Maps")
  expect(await calendar()).toEqual([])
})

const TALKS = ["13:30,14:30,Soil,Refectory,", "15:00,16:00,Bees,Hall,"]
const OPEN_TALKS = "13:30 · Soil · Refectory, 15:00 · Bees · Hall"

test("open sessions fill the time between somebody's own, and an entry that is no longer needed is cancelled", async () => {
  const { calendar, move, cancel } = await forum("Attendees", [REGISTRATION, MAPS, ...TALKS])
  expect(await calendar()).toEqual([OPEN_REGISTRATION, "11:00–12:00 · Maps · Hall", `13:30–16:00 Open: ${OPEN_TALKS}`])
  await move("review", "13:00", "Studio")
  expect(await calendar()).toEqual([
    OPEN_REGISTRATION,
    "13:00–14:00 · Maps · Studio",
    `14:00–16:00 Open: ${OPEN_TALKS}`,
  ])
  await cancel("Maps")
  expect(await calendar()).toEqual([`09:00–16:00 Open: 09:00 · Registration · Hall, ${OPEN_TALKS}`])
})

test("a new role brings a file, in which the open session has become an entry of its own", async () => {
  const { calendar, makeChair } = await forum("Attendees", [REGISTRATION, MAPS, TALKS[1]])
  await calendar()
  await makeChair("Bees")
  expect(await calendar()).toEqual([
    OPEN_REGISTRATION,
    "11:00–12:00 · Maps · Hall",
    "15:00–16:00 · Bees · Hall · Your role: chair",
  ])
})

test("deleting a day's last open session cancels its entry", async () => {
  const { calendar, remove } = await forum("Attendees", [REGISTRATION, MAPS])
  await calendar()
  await remove("Registration")
  expect(await calendar()).toEqual(["11:00–12:00 · Forum · Hall"])
})
