// @module-tag long
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { WORK_AREAS, type WorkArea } from "@/lib/core/findings/schema/areas"
import { db } from "@/lib/platform/db"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { COVERAGE } from "@/lib/workflows/nouns/answers/coverage"
import { MEETING_LINES } from "@/lib/workflows/nouns/answers/meeting-lines"
import { readinessFor } from "@/lib/workflows/readiness/queries/readiness"
import { forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { freshDatabase } from "@/tests/support/database"
import { NOW, published } from "../publishing/flow"
import { addBus, coverOf, lodge, move, type Session, session } from "./ground"
import { LINE_TICKS } from "./line-ticks"
import {
  allAnswer,
  doneTask,
  dropAnswer,
  dropPeople,
  dropPlan,
  dropRoom,
  handOut,
  hiding,
  inEvent,
  inTurn,
  lunch,
  moveOpening,
  ofOpening,
  ontoRostrum,
  orderFirst,
  printBadge,
  printRostrum,
  reopenTask,
  type Step,
  smallerBus,
  type TickCase,
  takePaper,
  unboard,
  unseat,
} from "./steps"

freshDatabase()

/** The session's three tasks would hold back the ticks of their areas. */
async function ready(): Promise<Session> {
  const s = await session()
  await db().task.updateMany({ ...inEvent(s), data: { status: "DONE" } })
  return s
}

const casesOf = <Case extends TickCase>(ticks: Readonly<Record<string, Case>>) =>
  Object.entries(ticks).flatMap(([tick, own]) =>
    Object.entries(own.breaks).map(([fault, spoil]) => ({ ...own, tick, fault, spoil })),
  )

async function expectToGo(
  { earn, spoil }: { earn?: Step; spoil: Step },
  mark: string,
  read: (s: Session) => Promise<unknown>,
  neither: readonly string[] = [mark],
): Promise<void> {
  const s = await ready()
  await earn?.(s)
  expect(await read(s), "earned").toBe(mark)
  await spoil(s)
  forgetFindings(s.eventId)
  expect(neither, "broken").not.toContain(await read(s))
}

test.each(casesOf(Object.assign({}, ...Object.values(LINE_TICKS))))(
  "on a meeting's page $tick loses its tick when $fault",
  (own) =>
    expectToGo(own, "done", async ({ organiser, opening }) => {
      const page = await meetingPageFor(organiser, opening, "zh-CN", NOW)
      return page?.lines.find(({ label }) => label === own.tick)?.state
    }),
)

test("every tick that a noun can give on a meeting's page has a case", () => {
  const answers = readFileSync("lib/workflows/nouns/answers/meeting-lines.ts", "utf8")
  const files = [...answers.matchAll(/"@\/(lib\/(?:[\w-]+\/)?([\w-]+)\/queries\/meeting-lines)"/g)]
  expect(files.map(([, , noun]) => noun).sort()).toEqual(Object.keys(MEETING_LINES).sort())
  const ticksIn = (file: string): number => readFileSync(`${file}.ts`, "utf8").match(/"done"/g)?.length ?? 0
  // The page itself gives one, to an area that has only tasks.
  const given = [
    ...files.map(([, file, noun]) => [noun, ticksIn(file)]),
    ["page", ticksIn("lib/workflows/meeting-page/queries/page")],
  ]
  expect(Object.fromEntries(Object.entries(LINE_TICKS).map(([noun, own]) => [noun, Object.keys(own).length]))).toEqual(
    Object.fromEntries(given),
  )
})

test("the line of seats does not say that they are arranged while somebody has none", async () => {
  const s = await ready()
  await unseat(s)
  const page = await meetingPageFor(s.organiser, s.opening, "zh-CN", NOW)
  expect(page?.lines.find(({ label }) => label === "座次")?.text).toBe("1 人尚无座位")
})

const byTask = (area: WorkArea, more: TickCase["breaks"] = {}, earn: Step = async () => null): TickCase => ({
  earn: inTurn(earn, doneTask(area)),
  breaks: { "its task is open again": reopenTask("before"), ...more },
})

const BOARD_TICKS: Readonly<Record<WorkArea, TickCase>> = {
  notice: {
    earn: allAnswer,
    breaks: {
      "it has not reached somebody": (s) =>
        db().noticeRecipient.updateMany({ where: { participationId: s.people.王伟 }, data: { readAt: null } }),
      "the meeting is moved and not published": moveOpening,
    },
  },
  people: { breaks: { "the meeting is for nobody": dropPeople } },
  seats: byTask("seats", {
    "somebody has no seat, and that finding is hidden": inTurn(hiding("without_seat"), unseat),
    "the plan is deleted": dropPlan,
  }),
  cards: { earn: printRostrum, breaks: { "somebody is put on the rostrum": ontoRostrum } },
  materials: byTask("materials", { "somebody lacks a paper": takePaper }, handOut),
  venue: { breaks: { "the meeting has no room, and that finding is hidden": inTurn(hiding("no_room"), dropRoom) } },
  equipment: byTask("equipment", { "its only task is open, and not due before the meeting": reopenTask("during") }),
  checkIn: byTask("checkIn"),
  script: {
    earn: (s) => db().wording.create({ data: { ...ofOpening(s), kind: "script", text: "现在开会。" } }),
    breaks: { "the script is deleted": (s) => db().wording.deleteMany(inEvent(s)) },
  },
  logistics: byTask("logistics", { "it is after its guests' check-out": (s) => prolong(s) }, lodge),
  security: byTask("security"),
}

const prolong: Step = async (s) => {
  await db().event.update({ where: { id: s.eventId }, data: { endsOn: "2027-01-15" } })
  await move(s, s.opening, "2027-01-15", "08:30")
}

test.each(casesOf(BOARD_TICKS))("on the readiness board $tick loses its tick when $fault", (own) =>
  expectToGo(own, "green", async ({ organiser, eventId, opening }) => {
    const row = (await readinessFor(organiser, eventId))?.rows.find(({ id }) => id === opening)
    return row?.cells.find(({ area }) => area === own.tick)?.light
  }),
)

test("meetings that share a row of the board are seated only when all of them are", async () => {
  const s = await ready()
  const { roomId } = await db().meeting.update({ where: { id: s.opening }, data: { kind: "DELEGATION" } })
  const seats = async () => {
    forgetFindings(s.eventId)
    return (await readinessFor(s.organiser, s.eventId))?.rows[1]?.cells.find(({ area }) => area === "seats")?.light
  }
  expect(await seats()).toBe("green")
  await db().meeting.update({ where: { id: s.debate }, data: { roomId } })
  await move(s, s.debate, "2027-01-13", "08:30")
  expect(await seats()).not.toBe("green")
})

/** `of`: whose cell is read, if not 王伟's. `day`: the day that is chosen. */
type CoverCase = TickCase & { readonly of?: string; readonly day?: string }
const staffAttend: Step = (s) =>
  db().meetingScope.create({ data: { meetingId: s.opening, role: "ATTEND", kind: "CATEGORY", ref: "STAFF" } })
const longer: Step = (s) => db().event.update({ where: { id: s.eventId }, data: { endsOn: "2027-01-15" } })

/** For each column its tick, and its "not needed". */
const COVER_TICKS: Readonly<Record<string, Readonly<Record<"has" | "none", CoverCase>>>> = {
  notice: {
    has: {
      earn: allAnswer,
      breaks: {
        "they have not answered": dropAnswer,
        "their meeting is moved and not published": moveOpening,
        "a notice that asks for no answer has left them out": async (s) => {
          await db().notice.updateMany({ ...inEvent(s), data: { wantsAnswer: false } })
          await db().noticeRecipient.deleteMany({ where: { participationId: s.people.王伟 } })
        },
      },
    },
    none: { of: "周海燕", breaks: { "staff are to attend a meeting": staffAttend } },
  },
  seat: {
    has: { breaks: { "they have no seat": unseat, "the plenary's plan is deleted": dropPlan } },
    none: { of: "周海燕", breaks: { "staff are to attend a plenary that has no plan": inTurn(dropPlan, staffAttend) } },
  },
  card: {
    has: {
      of: "李龚",
      earn: printRostrum,
      breaks: {
        "their name is corrected": async (s) => {
          await db().person.updateMany({
            where: { participations: { some: { id: s.people.李龚 } } },
            data: { name: "李恭" },
          })
          await published(s)
        },
      },
    },
    none: { earn: printRostrum, breaks: { "they are put on the rostrum": ontoRostrum } },
  },
  badge: {
    has: {
      earn: printBadge("王伟"),
      breaks: {
        "their name is corrected": (s) =>
          db().person.updateMany({
            where: { participations: { some: { id: s.people.王伟 } } },
            data: { name: "王玮" },
          }),
      },
    },
    none: { breaks: { "somebody else gets a badge": printBadge("张三") } },
  },
  buses: {
    has: { earn: addBus, breaks: { "they have no bus": unboard, "the bus is too small": smallerBus } },
    none: { breaks: { "their meeting gets buses": (s) => addBus(s, ["张三"]) } },
  },
  bed: {
    has: {
      earn: lodge,
      breaks: {
        "they have no room": (s) => db().stay.deleteMany({ where: { participationId: s.people.王伟 } }),
        "their meeting is after their check-out": prolong,
      },
    },
    none: { day: "2027-01-15", earn: inTurn(lodge, longer), breaks: { "their meeting moves to that day": prolong } },
  },
  meals: {
    has: {
      earn: inTurn(lunch, orderFirst),
      breaks: {
        "the kitchen has another diet for them": (s) =>
          db().participation.update({ where: { id: s.people.王伟 }, data: { diet: "vegetarian" } }),
        "a further day of meetings has no meals": prolong,
      },
    },
    none: { day: "2027-01-15", earn: inTurn(lunch, longer), breaks: { "a meeting moves to that day": prolong } },
  },
  materials: {
    has: { earn: handOut, breaks: { "they lack the paper": takePaper } },
    none: { of: "周海燕", earn: handOut, breaks: { "staff are to attend its meeting": staffAttend } },
  },
}

for (const cover of ["has", "none"] as const)
  test.each(casesOf(Object.fromEntries(Object.entries(COVER_TICKS).map(([key, own]) => [key, own[cover]]))))(
    `in the coverage table $tick is no longer "${cover}" when $fault`,
    (own) => expectToGo(own, cover, (s) => coverOf(s, own.tick, own.of ?? "王伟", own.day), ["has", "none"]),
  )

test("every column of the readiness board and of the coverage table has its cases", () => {
  expect(Object.keys(BOARD_TICKS)).toEqual([...WORK_AREAS])
  const columns = Object.values(COVERAGE).flatMap((own) => own.map(({ key }) => key))
  expect(Object.keys(COVER_TICKS).sort()).toEqual(columns.sort())
})
