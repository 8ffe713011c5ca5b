import { must } from "@/lib/cli/demo/must"
import { saveNote } from "@/lib/day/materials/store/notes"
import { boardingDeed } from "@/lib/logistics/buses/schema/inputs"
import { markBoarding } from "@/lib/logistics/buses/store/boarding"
import { costsFor } from "@/lib/logistics/costs/queries/costs"
import { figuresMark } from "@/lib/logistics/costs/rules/sums"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { visitMark } from "@/lib/logistics/visits/rules/approval"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { plainPdf } from "../plain-pdf"
import { personIdOf } from "./make-directory"
import type { SmallSession } from "./make-plan"
import { act, get } from "./visitor"

const NIGHTS = { arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }

/** A hotel with its bill, a bus, a pick-up and a meal. */
export async function makeLodgingAndBuses({ ids: { eventId, meetingId }, idOf, linkOf }: SmallSession): Promise<void> {
  await act("saveHotel", { eventId, name: "迎宾楼" })
  const { id: hotelId } = await db().hotel.findFirstOrThrow()
  await act("saveHotelRooms", { eventId, hotelId, numbers: "301-304", beds: 2 })
  const { id: groupId } = await db().group.findFirstOrThrow({ where: { name: "东山镇代表团" } })
  await act("saveGroupNeed", { eventId, groups: [groupId], ...NIGHTS })
  const participationId = idOf("王伟")
  await act("saveBedNeed", { eventId, participationId, how: "bed", ...NIGHTS })
  await act("saveSingleRule", { eventId, titles: ["团长"] })
  const { id: roomId } = await db().hotelRoom.findFirstOrThrow({ where: { number: "301" } })
  await act("moveGuests", { eventId, moves: [{ participationId, was: null, roomId }] })
  // Printing the desk's list notes what the hotel knows, so the next guest is a change.
  await get(`/api/events/${eventId}/documents/lodging?list=desk&format=xlsx`)
  await act("moveGuests", { eventId, moves: [{ participationId: idOf("韦涛"), was: null, roomId }] })
  await act("saveHotelBill", { eventId, hotelId, lines: [{ night: NIGHTS.arrivesOn, rooms: 1, amount: "280" }] })

  await act("saveBus", { eventId, name: "代表一号车", seats: 45, leaderId: idOf("苏波") })
  const { id: busId } = await db().bus.findFirstOrThrow()
  await act("saveRuns", { eventId, meetingIds: [meetingId], busIds: [busId], before: 40, minutes: 15 })
  await act("seatRiders", { eventId, participationIds: [participationId], to: busId })
  await act("seatRiders", { eventId, participationIds: [idOf("崔毅")], meetingId, to: "ownWay" })
  const { id: runId } = await db().busRun.findFirstOrThrow()
  const deed = boardingDeed.parse({ runId, leg: "out", participationIds: [participationId], mark: "aboard" })
  must("boarding", await markBoarding(linkOf("苏波"), { nonce: "boarding", at: clock.now(), deed }))
  await act("saveArrival", { eventId, participationId: idOf("刘洋"), due: "2027-01-12T10:20", station: "云溪东站" })

  await act("saveSitting", { eventId, name: "午餐", day: "2027-01-13", from: "12:00", to: "13:00", place: "职工食堂" })
  const { id: sittingId } = await db().sitting.findFirstOrThrow()
  await act("mealChoice", { eventId, participationIds: [participationId], sittingIds: [sittingId], choice: "packed" })
}

/** A quota, and a budget that is signed. */
export async function makeCosts({ admin, ids: { eventId }, idOf }: SmallSession): Promise<void> {
  await act("saveQuota", { meetingClass: 1, validFrom: "2026-01-01", lodging: "300", meals: "120", other: "80" })
  await act("saveCostAccount", { eventId, meetingClass: 1, subsidy: "120" })
  await act("saveCostItem", { eventId, part: "other", title: "会场租金", budget: "1200" })
  await act("setSubsidyClaims", { eventId, participationIds: [idOf("韦涛")], known: [] })
  const { present } = must("costs", (await costsFor(admin, eventId))?.costs ?? undefined)
  await act("signCosts", { eventId, stage: "budget", seen: figuresMark(present.budget) })
}

/** A paper that is read by link, one with numbered copies, one in its second version, and a printed handbook. */
export async function makeMaterials({ ids: { eventId, link }, idOf, linkOf }: SmallSession) {
  const save = async (number: number, title: string, more: object) => {
    await act("saveMaterial", { eventId, number, title, audience: ["DEPUTY"], ...more })
    return { eventId, materialId: (await db().material.findFirstOrThrow({ where: { number } })).id, version: 1 }
  }
  const report = await save(1, "政府工作报告", {})
  await act("attachMaterialFile", {
    ...report,
    file: new File([new Uint8Array(plainPdf(["政府工作报告"]))], "报告.pdf"),
  })
  await act("materialReading", { ...report, readable: true, until: "" })
  await act("materialState", { ...report, state: "handedOut" })
  const { materialId } = report
  await get(`/p/${link}/materials/${materialId}/picture?page=1`)
  await get(`/p/${link}/materials/${materialId}`)
  must("note", await saveNote(linkOf("王伟"), { materialId, version: 1, page: 1, text: "核对数字" }, clock.now()))
  const numbered = await save(2, "候选人情况介绍", { form: "numbered", collectorIds: [idOf("陆翔")] })
  await act("materialState", { ...numbered, state: "handedOut" })
  const notes = await save(3, "会议须知", {})
  await act("materialState", { ...notes, state: "handedOut" })
  await act("newMaterialVersion", { ...notes, note: "更正用餐时间" })

  await act("chooseHandbook", { eventId, notes: "请勿吸烟。", offered: ["seats"], on: [] })
  await get(`/api/events/${eventId}/documents/handbook`)
  return { materialId, numberedId: numbered.materialId }
}

/** A visit with its letter, its programme and its approval. It is an event of its own. */
export async function makeVisit({ admin }: SmallSession) {
  const day = "2027-01-21"
  await act("saveReceptionStandard", { validFrom: "2026-01-01", breakfast: "40", lunch: "70", dinner: "70" })
  await act("createVisit", { kind: "reception", unit: "临江市人大常委会", purpose: "考察代表联络站", startsOn: day })
  const { eventId } = await db().visit.findFirstOrThrow()
  const read = async () => must("visit", (await visitFor(admin, eventId, clock.now())) ?? undefined).visit
  await act("addVisitPeople", { eventId, side: "guest", names: "顾明远 男 副主任" })
  await act("addVisitPeople", { eventId, side: "host", names: "", personIds: [await personIdOf("陆翔")] })
  await act("saveVisitLetter", { eventId, kind: "letter", number: "临人常函第12号", datedOn: "2026-12-18", guests: 1 })
  const attendeeIds = (await read()).hosts.map(({ id }) => id)
  await act("saveVisitStop", { eventId, title: "座谈交流", day, from: "09:00", to: "10:00", attendeeIds })
  await act("paperApproval", { eventId, seen: visitMark(await read()), approverName: "崔毅", decidedOn: "2026-12-21" })
  return { visitId: eventId }
}
