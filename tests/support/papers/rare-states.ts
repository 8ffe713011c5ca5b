import { must } from "@/lib/cli/demo/must"
import { demoUsers } from "@/lib/cli/demo-data"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { enterRecords } from "@/lib/day/absence-rules/store/enter"
import { addVersion } from "@/lib/day/materials/store/versions"
import { editRunSheet } from "@/lib/day/run-sheet/store/edit"
import { stepMinutes } from "@/lib/follow-up/minutes/store/issue"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"

/** Moves the people of the smallest seated meeting to round tables. */
async function addDinner(): Promise<void> {
  const { id, eventId } = await db().seatingPlan.findFirstOrThrow({
    where: { assignments: { some: {} } },
    orderBy: [{ assignments: { _count: "asc" } }, { id: "asc" }],
  })
  const seated = await db().seatAssignment.findMany({ where: { planId: id }, orderBy: { seatId: "asc" } })
  const tables = Array.from({ length: Math.ceil(seated.length / 8) }, () => ({ chairs: 8 }))
  const layout = layOutTables("宴会厅", tables)
  const { seats } = hallGeometry(layout)
  await db().seatAssignment.deleteMany({ where: { planId: id } })
  await db().seatAssignment.createMany({
    data: seated.map(({ participationId }, at) => ({ planId: id, participationId, seatId: seats[at].id })),
  })
  await db().seatingPlan.update({ where: { id }, data: { layout } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
}

/** Adds to the loaded demo what some kinds of paper need: a dinner, a replaced paper, awards, two absences and a correction of minutes. */
export async function addRareStates(): Promise<void> {
  const actor = must("organiser", (await demoUsers()).get("ORGANISER"))
  const now = clock.now()
  const { id: materialId, eventId } = await db().material.findFirstOrThrow({ where: { title: "县人民法院工作报告" } })
  must("version", await addVersion(actor, { eventId, materialId, version: 1, note: "更正第3页的数字" }))

  const { meetingId, revision } = await db().runSheet.findFirstOrThrow({ where: { meeting: { eventId } } })
  const lines = "陈壬，优秀代表，王建国\n城关镇代表小组，先进代表小组，陆翔"
  must("awards", await editRunSheet(actor, { eventId, meetingId, revision, edit: "awards", lines }))

  const { id } = await db().participation.findFirstOrThrow({
    where: { eventId, category: "DEPUTY" },
    orderBy: { id: "asc" },
  })
  const absence = { eventId, participationIds: [id], category: "session", standing: "absent", reason: "" } as const
  for (const date of ["2026-03-10", "2026-07-14"])
    must("absence", await enterRecords(actor, { ...absence, date, meeting: "县人民代表大会临时会议" }, now))

  await addDinner()

  // A scan would be handed out in the place of the paper that is to be read.
  await db().scan.deleteMany()
  const issued = await db().minutes.findFirstOrThrow({ where: { letterId: { not: null } } })
  must("correction", await stepMinutes(actor, { meetingId: issued.meetingId, step: "correct" }, now))
}
