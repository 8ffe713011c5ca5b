import { expect } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { previewLodgingFile } from "@/lib/logistics/lodging/queries/import"
import { lodgingFor } from "@/lib/logistics/lodging/queries/page-data"
import { lodgedOf } from "@/lib/logistics/lodging/rules/nights"
import { type LodgingImport, saveRoomsInput } from "@/lib/logistics/lodging/schema/inputs"
import { saveHotel, saveRooms } from "@/lib/logistics/lodging/store/hotels"
import { importLodgingFile } from "@/lib/logistics/lodging/store/import"
import { saveGroupNeed } from "@/lib/logistics/lodging/store/needs"
import { db } from "@/lib/platform/db"
import { findingStream, forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { lateDesk } from "@/tests/store/workflows/late-change/desk"
import { accepted, codeOf, NOW } from "@/tests/store/workflows/publishing/flow"

export const nights = { arrivesOn: "2027-01-12", leavesOn: "2027-01-14" }

/** 李龚, 王伟 and 张三 are men and 赵四 is a woman. All need a bed in a hotel with three twin rooms. */
export async function lodged(name: string) {
  const late = await lateDesk()
  const { eventId, organiser, people } = late.session
  await db().participation.updateMany({ where: { eventId }, data: { wheelchair: false } })
  for (const [who, id] of Object.entries(people))
    await db().person.updateMany({
      where: { participations: { some: { id } } },
      data: { sex: who === "赵四" ? "FEMALE" : "MALE" },
    })
  const { id: hotelId } = accepted(
    await saveHotel(organiser, { eventId, hotelId: null, name, address: "", phone: "" }, NOW),
  )
  accepted(
    await saveRooms(
      organiser,
      saveRoomsInput.parse({ eventId, hotelId, numbers: "301-302 401", beds: 2, price: "280" }),
      NOW,
    ),
  )
  accepted(await saveGroupNeed(organiser, { eventId, groups: ["DEPUTY"], ...nights }, NOW))
  const state = async () => (await lodgingFor(organiser, eventId, NOW)) ?? expect.unreachable()
  const { event, lodging } = await state()
  const roomId = (number: string) => lodging.rooms.find((room) => room.number === number)?.id ?? ""
  const rooms = async () => {
    const now = (await state()).lodging
    return Object.fromEntries(
      now.participants.flatMap(({ id, name: who }) => {
        const stay = lodgedOf(now).get(id)
        return stay ? [[who, stay.room.number]] : []
      }),
    )
  }
  const upload = async (what: LodgingImport, bytes: Uint8Array, file = "表.csv", now = NOW) => {
    const input = { eventId, what, file: { name: file, bytes }, answers: {} }
    const { tables, digest } = accepted(await previewLodgingFile(organiser, input, now))
    const outcome = codeOf(await importLodgingFile(organiser, { ...input, digest }, now))
    return [
      ...tables
        .flatMap(({ rows }) => rows)
        .map(({ status, problems = [] }) => [status, ...problems.map(({ code }) => code)].join(" ")),
      outcome,
    ]
  }
  const found = async () => {
    forgetFindings(eventId)
    return (await findingStream((await eventFor(late.session.organiser, eventId)).event, db())).findings
      .filter(({ noun }) => noun === "lodging")
      .map(({ code }) => code)
  }
  const usual = () => upload("guests", Buffer.from("房号,姓名\n301,李龚、王伟\n302,张三\n401,赵四"))
  return { ...late, ...late.session, event, hotelId, state, roomId, rooms, upload, found, usual }
}
