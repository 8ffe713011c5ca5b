import ICAL from "ical.js"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { raiseDraft } from "@/lib/core/events/store/draft"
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

type Entry = { sequence: number; cancelled: boolean; start: number; title: string; place: string; text: string }

/** The entries of a mail by UID: its invitation, and those of its file. */
function entriesIn({ calendar, files = [] }: Parameters<MailTransport["send"]>[0]): [string, Entry][] {
  const inFile = files
    .filter(({ filename }) => filename === "calendar.ics")
    .flatMap(({ content }) => ICAL.Component.fromString(String(content)).getAllSubcomponents("vevent"))
    .map((component): [string, Entry] => {
      const { uid, sequence, startDate, summary, location, description } = new ICAL.Event(component)
      const cancelled = component.getFirstPropertyValue("status") === "CANCELLED"
      const start = startDate.toJSDate().getTime()
      return [uid, { sequence, cancelled, start, title: summary, place: location ?? "", text: description ?? "" }]
    })
  return calendar ? [[calendar.uid, calendar], ...inFile] : inFile
}

/** A published conference whose only attendee applies each mail to her calendar. */
async function forum(heading: string, sessions: readonly string[]) {
  const { actor, eventId, addPeople, publish } = await conference()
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
      .map(({ start, title, place, text }) =>
        text.includes("Registration")
          ? `Day: ${text.match(/\d\d:\d\d · .*/g)?.join(", ")}`
          : `${new Date(start).toISOString().slice(11, 16)} · ${title.replace("Forum · ", "")} · ${place}`,
      )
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
  return { addSessions, calendar, move, cancel: (title: string) => edit(title, { cancelledAt: now }) }
}

const REGISTRATION = "09:00,10:00,Registration,Hall,"
const MAPS = "11:00,12:00,Maps,Hall,Ann Young"
const COINS = "15:00,16:00,Coins,Hall,Ann Young"

test.each(["review", "late change"])(
  "after a new room, a new time and a cancellation, somebody's mails add up to their schedule (%s)",
  async (way) => {
    const { calendar, move, cancel } = await forum("Speaker", [REGISTRATION, MAPS])
    const dayWith = (line: string) => [line, `Day: 09:00 · Registration · Hall, ${line}`]
    expect(await calendar()).toEqual(dayWith("11:00 · Maps · Hall"))
    await move(way, "11:00", "Studio")
    expect(await calendar()).toEqual(dayWith("11:00 · Maps · Studio"))
    await move(way, "13:00", "Studio")
    expect(await calendar()).toEqual(dayWith("13:00 · Maps · Studio"))
    await cancel("Maps")
    expect(await calendar()).toEqual(["Day: 09:00 · Registration · Hall"])
  },
)

test("a session that was sent as an invitation stays one entry when another joins it", async () => {
  const { addSessions, calendar, move, cancel } = await forum("Attendees", [MAPS])
  expect(await calendar()).toEqual(["11:00 · Maps · Hall"])
  await addSessions([MAPS, COINS])
  expect(await calendar()).toEqual(["11:00 · Maps · Hall", "15:00 · Coins · Hall"])
  await move("late change", "13:00", "Studio")
  await cancel("Coins")
  expect(await calendar()).toEqual(["13:00 · Maps · Studio"])
  await cancel("Maps")
  expect(await calendar()).toEqual([])
})
