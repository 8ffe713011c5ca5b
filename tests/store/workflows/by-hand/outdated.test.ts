import { expect, test } from "vitest"
import { enterDutyLeave } from "@/lib/day/duty/store/plan"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { visitMark } from "@/lib/logistics/visits/rules/approval"
import {
  addPeopleInput,
  createVisitInput,
  letterInput,
  stopInput,
  updateVisitInput,
} from "@/lib/logistics/visits/schema/inputs"
import { enterPaperApproval } from "@/lib/logistics/visits/store/approval"
import { saveLetter } from "@/lib/logistics/visits/store/letter"
import { addVisitPeople } from "@/lib/logistics/visits/store/people"
import { saveStop } from "@/lib/logistics/visits/store/programme"
import { cancelVisit, createVisit, updateVisit } from "@/lib/logistics/visits/store/visit"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { tellEverybody } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"
import { EVE, sessionOnDuty } from "../../day/run-sheet/session"

freshDatabase({ forEachTest: true })

/** All that is still to be said to one person about one subject. */
async function toSay(actor, now, participationId, kind) {
  const lines = (await untoldFor(actor, now)).matters.flatMap(({ open }) => open)
  const own = lines.filter((line) => line.participationId === participationId && line.kind === kind)
  return own
    .flatMap(({ words, earlier }) => [words.body, ...words.lines.map(({ text }) => text), ...earlier])
    .filter(Boolean)
}

test("a host who was never told of a visit hears only of its present day, and nothing once it is off", async () => {
  const now = new Date("2027-03-02T10:00+08:00")
  const admin = await makeUser("管理员", "ADMINISTRATOR")
  const fields = {
    kind: "reception",
    unit: "临江市人大",
    purpose: "考察",
    startsOn: "2027-03-09",
    endsOn: "2027-03-09",
  }
  const { eventId } = accepted(await createVisit(admin, createVisitInput.parse(fields), now))
  const visit = async () => (await visitFor(admin, eventId, now)).visit
  for (const [side, names] of [
    ["guest", "顾明远 男 副主任"],
    ["host", "王建国 主任"],
  ])
    accepted(await addVisitPeople(admin, addPeopleInput.parse({ eventId, side, names }), now))
  const hostId = (await visit()).hosts[0].id
  const stop = { eventId, title: "座谈", day: "2027-03-09", from: "09:00", to: "11:00", attendeeIds: [hostId] }
  accepted(await saveStop(admin, stopInput.parse(stop), now))
  const letter = { eventId, kind: "letter", number: "第12号", datedOn: "2027-03-01", guests: 1 }
  accepted(await saveLetter(admin, letterInput.parse(letter), now))
  const approval = {
    eventId,
    seen: visitMark(await visit()),
    opinion: "",
    approverName: "李秀兰",
    decidedOn: "2027-03-02",
  }
  accepted(await enterPaperApproval(admin, approval, now))

  const later = new Date("2027-03-02T11:00+08:00")
  const days = { startsOn: "2027-03-10", endsOn: "2027-03-10", shift: true, handlerName: "苏波" }
  const moved = updateVisitInput.parse({ ...fields, ...days, eventId, revision: (await visit()).revision })
  accepted(await updateVisit(admin, moved, later))
  expect.soft(await toSay(admin, later, hostId, "visit")).toEqual([expect.stringMatching(/^请您参加：3月10日.*座谈/)])
  const last = new Date("2027-03-02T12:00+08:00")
  accepted(await cancelVisit(admin, { eventId, cancelled: true }, last))
  expect(await toSay(admin, last, hostId, "visit")).toEqual([])
})

test("a shift that is given and taken away untold is no news", async () => {
  const { eventId, organiser, first } = await sessionOnDuty()
  await db().person.updateMany({ data: { email: "" } })
  await tellEverybody(EVE)
  const leave = (participationId, minutes) =>
    enterDutyLeave(
      organiser,
      { eventId, participationId, from: "2027-01-13", to: "2027-01-13" },
      new Date(+EVE + minutes * 60_000),
    )
  accepted(await leave(first.holderId, 1))
  const { holderId: standIn } = await db().dutyShift.findUniqueOrThrow({ where: { id: first.id } })
  const [assigned] = await toSay(organiser, EVE, standIn, "duty")
  expect(assigned).toMatch(/^安排：/)
  expect(await toSay(organiser, EVE, first.holderId, "duty")).toContain(assigned.replace("安排", "取消"))
  accepted(await leave(standIn, 2))
  const left = await toSay(organiser, EVE, standIn, "duty")
  expect(left).not.toContain(assigned.replace("安排", "取消"))
  expect(left).not.toContain(assigned)
})
