// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { writeAudit } from "@/lib/core/audit/store"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { stepText } from "@/lib/core/undo-steps/rules/words"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import { accept } from "@/lib/kernel/outcome"
import { textIn } from "@/lib/kernel/worded"
import { saveArrivalInput, saveBusInput, saveRunsInput } from "@/lib/logistics/buses/schema/inputs"
import { delayArrival, saveArrival, sendPickUps } from "@/lib/logistics/buses/store/arrivals"
import { removeBus, saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { seatRiders } from "@/lib/logistics/buses/store/riders"
import { previewLodgingFile } from "@/lib/logistics/lodging/queries/import"
import { saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveBill } from "@/lib/logistics/lodging/store/bill"
import { removeHotel, saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { importLodgingFile } from "@/lib/logistics/lodging/store/import"
import { saveGroupNeed } from "@/lib/logistics/lodging/store/needs"
import { LODGING_STEPS } from "@/lib/logistics/lodging/store/open"
import { moveGuests } from "@/lib/logistics/lodging/store/stays"
import { saveSittingInput } from "@/lib/logistics/meals/schema/inputs"
import { chooseMeals, enterDiet } from "@/lib/logistics/meals/store/people"
import { removeSitting, saveSitting } from "@/lib/logistics/meals/store/sittings"
import { catalogueOf } from "@/lib/platform/catalogue"
import { db, inTransaction } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { historyFor, rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { lateDesk } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, notedRows, notedTables, turnStep, undoNewest } from "@/tests/support/row-steps"

freshDatabase()
const nights = { arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }

/** A published session of men, with the ways to change its beds, buses and meals. */
async function logistics(hotelName: string) {
  const { session, idOf } = await lateDesk()
  const { eventId, organiser } = session
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
  await db().person.updateMany({ where: { participations: { some: { eventId } } }, data: { sex: "MALE" } })
  const hotelId = async () => (await db().hotel.findFirstOrThrow({ where: { eventId } })).id
  const roomOf = async (name: string) =>
    (await db().stay.findFirst({ where: { participationId: idOf(name) }, include: { room: true } }))?.room
  const hotel = async (more: object = {}) => {
    const known = await db().hotel.findFirst({ where: { eventId } })
    const input = { eventId, hotelId: known?.id ?? null, name: hotelName, address: "", phone: "", ...more }
    return saveHotel(organiser, input, NOW)
  }
  const rooms = async () =>
    saveRooms(organiser, saveRoomsInput.parse({ eventId, hotelId: await hotelId(), numbers: "301-303", beds: 1 }), NOW)
  const needs = () => saveGroupNeed(organiser, { eventId, groups: ["DEPUTY"], ...nights }, NOW)
  const move = async (name: string, number: string | null) => {
    const room = number && (await db().hotelRoom.findFirstOrThrow({ where: { number, hotel: { eventId } } }))
    const moves = [
      { participationId: idOf(name), was: (await roomOf(name))?.id ?? null, roomId: room?.id ?? null, pinned: false },
    ]
    return moveGuests(organiser, { eventId, moves }, NOW)
  }
  const furnish = async () => {
    for (const step of [hotel, rooms, needs]) accepted(await step())
  }
  return { ...session, idOf, hotelId, roomOf, hotel, rooms, needs, move, furnish }
}

test("every table has its rows noted, except logs, messages, accounts and links", { tags: "ci" }, async () => {
  const noted = await notedTables()
  const others = [...(await catalogueOf(db())).tables.keys()].filter(
    (name) => !noted.includes(name) && !/^_/.test(name),
  )
  expect(others.sort().join(" "), "a migration calls note_rows_of for a new table").toBe(
    "ApiCall ApiChange ApiToken AuditSeal BackupCopy BackupRun ChannelLookup ClaimToken Erasure FeedLink HandMessage HeardFact Invitation KnownLink LastReminder LinkCheck LinkUse Notice NoticeRecipient " +
      "OutboxMessage PasswordLink PersonalLink RestoreHold RevisedEntry RowChange SentBeforeRestore Session SignInAttempts StandingLink Step User WebhookDelivery",
  )
})

test("each change of beds, also an import and a deleted hotel, is one step that goes back and forth", async () => {
  const { eventId, organiser, hotel, hotelId, rooms, needs, move } = await logistics("云溪宾馆")
  const imported = async () => {
    const file = { name: "表.csv", bytes: Buffer.from("房号,姓名\n303,王伟\n305,张三") }
    const input = { eventId, what: "guests", file, answers: {} } as const
    const { digest } = accepted(await previewLodgingFile(organiser, input, NOW))
    return importLodgingFile(organiser, { ...input, digest }, NOW)
  }
  const lines = [{ night: "2027-01-12", rooms: 2, amount: "560" }]
  await expectWayBack(organiser, [
    hotel,
    rooms,
    needs,
    () => move("李龚", "301"),
    () => move("王伟", "302"),
    () => move("李龚", "303"),
    () => hotel({ name: "云溪饭店" }),
    imported,
    async () => saveBill(organiser, { eventId, hotelId: await hotelId(), lines }, NOW),
    () => move("王伟", null),
    () => move("张三", null),
    async () => removeHotel(organiser, { eventId, hotelId: await hotelId() }, NOW),
  ])
  expect(await db().rowChange.count()).toBe(0)
})

test("so is each change of buses and meals, with the holds of a vehicle", async () => {
  const { eventId, organiser, opening, idOf } = await logistics("东湖宾馆")
  const { id: vehicleId } = await db().vehicle.create({
    data: { name: "中巴", plate: "云A00001", seats: 19, kind: "MINIBUS", licence: "B1" },
  })
  const busId = async () => (await db().bus.findFirstOrThrow({ where: { eventId } })).id
  const sittingId = async () => (await db().sitting.findFirstOrThrow({ where: { eventId } })).id
  const participationIds = [idOf("李龚"), idOf("王伟")]
  const lunch = { eventId, name: "午餐", day: "2027-01-12", from: "12:00", to: "13:00" }
  const run = { eventId, meetingIds: [opening], before: 40, minutes: 15 }
  await expectWayBack(organiser, [
    () => saveBus(organiser, saveBusInput.parse({ eventId, name: "1号车", vehicleId, leaderId: idOf("周海燕") }), NOW),
    async () => saveRuns(organiser, saveRunsInput.parse({ ...run, busIds: [await busId()] }), NOW),
    async () => seatRiders(organiser, { eventId, participationIds, meetingId: null, to: await busId() }, NOW),
    async () => removeBus(organiser, { eventId, busId: await busId() }, NOW),
    () => saveSitting(organiser, saveSittingInput.parse(lunch), NOW),
    async () =>
      chooseMeals(organiser, { eventId, participationIds, sittingIds: [await sittingId()], choice: "packed" }, NOW),
    () => enterDiet(organiser, { eventId, participationIds, diet: "other", words: "不吃辣" }, NOW),
    async () => removeSitting(organiser, { eventId, sittingId: await sittingId() }, NOW),
  ])
})

test("the request for a pick-up follows an undo and a redo", async () => {
  const { eventId, organiser, idOf } = await logistics("西山宾馆")
  const participationId = idOf("李龚")
  const arrival = saveArrivalInput.parse({ eventId, participationId, due: "2027-01-11T18:00", station: "火车站" })
  const asked = () =>
    db().carRequest.findMany({
      where: { originKey: { startsWith: eventId }, state: { not: "CANCELLED" } },
      select: { at: true },
    })
  await expectWayBack(
    organiser,
    [
      () => saveArrival(organiser, arrival, NOW),
      () => sendPickUps(organiser, { eventId, destination: "西山宾馆" }, NOW),
      () => delayArrival(organiser, { eventId, participationId, lateMinutes: 30 }, NOW),
    ],
    asked,
  )
  expect(await asked()).toEqual([{ at: new Date("2027-01-11T18:30+08:00") }])
})

test("undo names whom it tells again, and tells them only once that is agreed", async () => {
  const { eventId, organiser, furnish, move, roomOf } = await logistics("南苑宾馆")
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(() => void vi.unstubAllEnvs())
  await furnish()
  accepted(await move("李龚", "301"))
  const mails = () => db().outboxMessage.count({ where: { kind: "lodging" } })
  const before = await mails()
  const press = (agreed?: string) => asEdit({ revision: null, own: [], agreed }, () => undoNewest(organiser))
  const { digest, parts } = (await press()).question.consequences
  expect(parts[0].lines.map((line) => textIn(line, "zh-CN"))).toEqual(["系统将通知李龚。"])
  expect([(await roomOf("李龚")).number, await mails()]).toEqual(["301", before])
  accepted(await press(digest))
  expect([await roomOf("李龚"), await mails()]).toEqual([undefined, before + 1])

  accepted(await move("王伟", "302"))
  expect(accepted(await undoNewest(organiser)).toCall).toEqual(["王伟"])
  const { redo, zone } = await rowStepsFor(organiser, "lodging", eventId)
  const wording = { t: wordsFor("zh-CN", "undo"), fields: wordsFor("zh-CN", "people.fields"), locale: "zh-CN", zone }
  expect(stepText(redo[0], wording)).toBe("安排房间“王伟”")
})

test("undo overwrites nothing that came later, and takes back one field beside a later change of another", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, clerk, outsider, hotel, rooms, needs, move, roomOf } = await logistics("北门宾馆")
  const made = async (change: () => Promise<object>) => {
    accepted(await change())
    return newestStep()
  }
  await made(hotel)
  const furnished = await made(rooms)
  await made(needs)
  const phoned = await made(() => hotel({ phone: "0871-1234567" }))
  const placed = await made(() => move("李龚", "301"))
  const left = await made(() => move("李龚", null))
  await made(() => move("王伟", "301"))
  await made(() => hotel({ phone: "0871-1234567", address: "北门街1号" }))
  const before = await notedRows()
  const codes = [placed, left, furnished].map((step) => async () => codeOf(await turnStep(organiser, step)))
  expect([await codes[0](), await codes[1](), await codes[2]()]).toEqual([
    "step_overtaken",
    "step_blocked",
    "step_blocked",
  ])
  for (const step of [left, furnished])
    expect(await turnStep(organiser, step)).toMatchObject({
      refusal: { name: organiser.name, change: "安排房间“王伟”" },
    })
  expect([codeOf(await turnStep(clerk, phoned)), codeOf(await turnStep(outsider, phoned))]).toEqual([
    "no_such_step",
    "no_such_event",
  ])
  expect([await rowStepsFor(clerk, "lodging", eventId), await notedRows()]).toEqual([null, before])

  accepted(await turnStep(organiser, phoned))
  expect(codeOf(await turnStep(organiser, phoned))).toBe("step_turned_already")
  expect(await db().hotel.findFirst({ where: { eventId } })).toMatchObject({ phone: "", address: "北门街1号" })
  await db().hotel.updateMany({ where: { eventId }, data: { phone: "110" } })
  expect(codeOf(await turnStep(organiser, phoned, true))).toBe("changed_since")
  expect((await roomOf("王伟")).number).toBe("301")
  const { entries } = await historyFor(organiser, eventId, 1)
  expect(
    entries
      .filter(({ area }) => area === "lodging")
      .map(({ can }) => can)
      .sort()
      .join(),
  ).toBe("later,later,redo,undo,undo,undo,undo,undo")
})

test("a bed that another event has taken meanwhile does not come back", async () => {
  const first = await logistics("共用宾馆")
  const second = await logistics("共用宾馆")
  await first.furnish()
  await second.furnish()
  accepted(await first.move("李龚", "301"))
  accepted(await first.move("李龚", null))
  const left = await newestStep()
  accepted(await second.move("王伟", "301"))
  expect(await turnStep(first.organiser, left)).toMatchObject({ refusal: { code: "bed_refused", why: "other_event" } })
})

test("a step that has moved a meeting cannot be taken back by its rows, and erasure deletes the steps of a person", {
  tags: "ci",
}, async () => {
  const { eventId, organiser, opening, furnish, move, idOf } = await logistics("江畔宾馆")
  await inTransaction(async (tx) => {
    await keepStep(tx, organiser, LODGING_STEPS, eventId)
    await tx.meeting.update({ where: { id: opening }, data: { title: "改名" } })
    await writeAudit(tx, organiser, { action: "lodging.hotel", subject: { kind: "lodging", id: OFFICE_ID, title: "" } })
    return accept(null)
  })
  expect(codeOf(await undoNewest(organiser))).toBe("step_final")
  await furnish()
  accepted(await move("李龚", "301"))
  const mentions = async () =>
    JSON.stringify(await db().step.findMany({ select: { data: true } })).includes(idOf("李龚"))
  expect(await mentions()).toBe(true)
  accepted(await erasePerson(organiser, { eventId, participationId: idOf("李龚") }))
  expect(await mentions()).toBe(false)
})
