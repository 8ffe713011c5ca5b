import { spawnSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import path from "node:path"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { readTaskLine } from "@/lib/session/tasks/rules/line"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { findingStream, forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freePort } from "@/tests/support/free-port"
import { largeEvent } from "@/tests/support/large-event"
import type { BenchLine } from "./line"
import { prepared } from "./prepared"
import { startProduct } from "./server/start"
import { middleOf, warm } from "./timed"

const NOW = new Date("2027-01-11T01:00:00Z")
const line = (name: string, value: number, limit: number, note?: string): BenchLine => ({
  name,
  value,
  unit: "ms",
  limit,
  note,
})

async function inStore(actor: UserActor) {
  const { eventId } = await largeEvent(actor)
  const meetings = await db().meeting.findMany({ where: { eventId } })
  const staff = Array.from({ length: 60 }, (_, at) => ({
    id: newId(),
    name: `${"赵钱孙李周吴"[at % 6]}${"春夏秋冬山水松竹梅兰"[Math.floor(at / 6)]}`,
  }))
  await db().person.createMany({ data: staff })
  const owners = await db().participation.createManyAndReturn({
    data: staff.map(({ id }) => ({ eventId, personId: id, category: "STAFF" as const })),
  })
  await db().task.createMany({
    data: Array.from({ length: 1500 }, (_, at) => ({
      eventId,
      kind: "OTHER" as const,
      title: `任务${at}`,
      area: WORK_AREAS[at % 11],
      ownerId: owners[at % 59]?.id,
      meetingId: meetings[at % meetings.length]?.id,
      dueAt: meetings[at % meetings.length]?.startsAt,
    })),
  })
  const { event } = (await eventFor(actor, eventId)) as EventAccess
  const cold = await middleOf(
    7,
    () => findingStream(event),
    () => forgetFindings(eventId),
  )
  const context = {
    now: NOW,
    zone: event.zone,
    leadGround: await leadContextOf(event),
    staff,
    meetings: meetings.map(({ id, title }) => ({ id, title, cancelled: false })),
  }
  const parsed = warm(
    () => "明天下午3点前 钱春 摆好桌牌 @全体会议",
    (typed) => readTaskLine(typed, context),
  ).ms
  const from = performance.now()
  const bytes =
    (await exportEvent(actor, eventId, { personalData: true, packed: true }, NOW))?.bytes ?? new Uint8Array()
  accepted(await uploadEvent(actor, bytes, { startsOn: "2028-01-11", title: "" }, NOW))
  const lines = [
    line("Event file written and imported", performance.now() - from, 3000, `${Math.round(bytes.length / 1000)} kB`),
    line("All checks after an edit, read from the database", cold, 100, "3,000 people, 120 meetings, 1,500 tasks"),
    line("A task read from a line", parsed, 5),
  ]
  return { eventId, bytes, lines }
}

export async function bench(): Promise<BenchLine[]> {
  const { data, cookie, made } = await prepared(inStore)
  const file = path.join(data, "event.zip")
  writeFileSync(file, made.bytes)
  const huiwu = (...words: string[]) =>
    spawnSync(process.execPath, ["bin/huiwu.mjs", ...words], { encoding: "utf8", maxBuffer: 2 ** 26 })
  const checked = await middleOf(5, () => JSON.parse(huiwu("check", file, "--json").stdout))
  const started = await middleOf(5, () => huiwu("check", "--help"))
  const bare = await middleOf(5, () => spawnSync(process.execPath, ["--eval", ""]))
  const { address, stop } = await startProduct(data, await freePort())
  let answer: Response | undefined
  const firstByte = (page: string) =>
    middleOf(
      9,
      async () => {
        answer = await fetch(address + page, {
          headers: { cookie: `${cookie.name}=${cookie.value}` },
          redirect: "error",
        })
        if (!answer.ok) throw new Error(`${page} answers ${answer.status}`)
      },
      () => answer?.arrayBuffer(),
    )
  const board = await firstByte(`/events/${made.eventId}/readiness`)
  const list = await firstByte("/events")
  await stop()
  return [
    ...made.lines,
    line("Readiness board, first byte", board, 200, `the list of events: ${list.toFixed(0)} ms`),
    line(
      "Checked from the file",
      checked,
      1000,
      `starting the command: ${started.toFixed(0)} ms, Node alone: ${bare.toFixed(0)} ms`,
    ),
  ]
}
