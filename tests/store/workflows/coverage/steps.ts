import { expect } from "vitest"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { mealsFor } from "@/lib/logistics/meals/queries/meals"
import { seenCounts } from "@/lib/logistics/meals/rules/orders"
import { orderMeal } from "@/lib/logistics/meals/store/orders"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { accepted, NOW, published } from "../publishing/flow"
import { addPerson, at } from "../publishing/session"
import { addMeal, move, type Session, when } from "./ground"

export type Step = (s: Session) => Promise<unknown>
/** What earns a tick, and each way of breaking the fact behind it. */
export type TickCase = { readonly earn?: Step; readonly breaks: Readonly<Record<string, Step>> }

export const inTurn =
  (...steps: Step[]): Step =>
  async (s) => {
    for (const step of steps) await step(s)
  }
export const ofOpening = ({ eventId, opening }: Session) => ({ eventId, meetingId: opening })
export const atOpening = ({ opening }: Session) => ({ where: { meetingId: opening } })
export const inEvent = ({ eventId }: Session) => ({ where: { eventId } })

export const lateName: Step = async (s) => {
  const { groupId } = await db().participation.findUniqueOrThrow({ where: { id: s.people.张三 } })
  s.people.韩雪梅 = await addPerson(s.eventId, "韩雪梅", groupId, false)
}

/** The office has chosen not to be told of this finding. */
export const hiding =
  (code: string): Step =>
  ({ eventId }) =>
    db().event.update({ where: { id: eventId }, data: { settings: { severities: { [code]: "hidden" } } } })

export const unseat: Step = (s) => db().seatAssignment.deleteMany({ where: { participationId: s.people.王伟 } })
export const dropPlan: Step = (s) => db().seatingPlan.delete({ where: { id: s.planId } })
export const dropRoom: Step = (s) => db().meeting.update({ where: { id: s.opening }, data: { roomId: null } })
export const dropPeople: Step = (s) => db().meetingScope.deleteMany(atOpening(s))
export const moveOpening: Step = (s) => move(s, s.opening, "2027-01-13", "09:30")
export const ontoRostrum: Step = (s) =>
  db().seatAssignment.updateMany({ where: { participationId: s.people.王伟 }, data: { seatId: "stage/0/1" } })

/** The plan is published, and everybody has read the notice and said that they come. */
export const allAnswer: Step = async (s) => {
  await published(s)
  await db().noticeRecipient.updateMany({ where: { notice: { eventId: s.eventId } }, data: { readAt: NOW } })
  const said = { answer: "ATTEND", saidAt: NOW, seenVersion: 1, saidById: "", saidByName: "本人" } as const
  await db().presence.createMany({ data: Object.values(s.people).map((id) => ({ ...said, participationId: id })) })
}
export const dropAnswer: Step = (s) => db().presence.deleteMany({ where: { participationId: s.people.王伟 } })

export const printRostrum: Step = async (s) => {
  await published(s)
  const input = documentInput.parse({ kind: "name-cards", meeting: s.opening, part: "stage" })
  accepted(await printDocument(s.organiser, s.eventId, input, when))
}

export const printBadge =
  (name: string): Step =>
  async ({ organiser, eventId, people }) =>
    accepted(
      await printAttendance(
        organiser,
        attendancePaperInput.parse({ eventId, paper: "badges", person: people[name] }),
        when,
      ),
    )

/** A paper of the opening that its four deputies have. */
export const handOut: Step = (s) => {
  const versions = {
    create: { number: 1, printed: 6, holderIds: ["李龚", "王伟", "张三", "赵四"].map((name) => s.people[name]) },
  }
  const paper = {
    number: 1,
    title: "工作报告",
    secrecy: "open",
    form: "paper",
    audience: ["MEETING"],
    state: "handedOut",
  }
  return db().material.create({ data: { ...ofOpening(s), ...paper, versions } })
}
export const takePaper: Step = (s) =>
  db().materialVersion.updateMany({ where: { material: { eventId: s.eventId } }, data: { holderIds: [s.people.李龚] } })

export const lunch: Step = (s) => addMeal(s, "2027-01-13", "午餐", "12:00")
export const orderFirst: Step = async ({ organiser, eventId }) => {
  const [sitting] = (await mealsFor(organiser, eventId, NOW))?.sittings ?? expect.unreachable()
  accepted(
    await orderMeal(organiser, { eventId, sittingId: sitting.id, seen: seenCounts(sitting), withdraw: false }, NOW),
  )
}

export const unboard: Step = (s) => db().busRider.deleteMany({ where: { participationId: s.people.王伟 } })
export const smallerBus: Step = (s) => db().bus.updateMany({ ...inEvent(s), data: { seats: 2 } })

export const doneTask =
  (area: string): Step =>
  (s) =>
    db().task.create({
      data: { ...ofOpening(s), kind: "OTHER", title: "核对", area, status: "DONE", ownerId: s.people.周海燕 },
    })
export const reopenTask =
  (stage: string): Step =>
  ({ eventId }) =>
    db().task.updateMany({ where: { eventId, title: "核对" }, data: { status: "ACCEPTED", stage } })

export const close: Step = (s) =>
  db().meetingState.create({ data: { ...ofOpening(s), phase: "closed", since: at("2027-01-13", "10:30") } })
export const runSheet: Step = (s) => db().runSheet.create({ data: { meetingId: s.opening, content: { steps: [] } } })
export const dropRunSheet: Step = (s) => db().runSheet.deleteMany(atOpening(s))
