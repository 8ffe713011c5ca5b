import { describe, expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { timeOf } from "@/lib/kernel/zoned"
import { solvingMoves } from "@/lib/schedule/conflicts/rules/alternatives"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { finderFor } from "@/lib/schedule/conflicts/rules/finder/finder"
import { freeTimes } from "@/lib/schedule/conflicts/rules/finder/free-times"
import { inputOfMeeting } from "@/lib/schedule/conflicts/rules/finder/input"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { at, meeting, planOf, ZONE } from "./plans"

const clock = (minute: number): string => timeOf(fromMinutes(minute), ZONE)
const DAY = { iso: "2027-01-12", from: at("00:00"), to: at("24:00") }

/** The first and the last start that is offered for a meeting, in the order of the clock. */
function offered(meetings: MeetingPlan[], id: string): string[] {
  const prepared = prepare(planOf(meetings, { settings: { meals: [] } }))
  const finder = finderFor(inputOfMeeting(prepared.meetings.get(id) as MeetingPlan, prepared), prepared)
  const times = freeTimes(finder, [DAY]).flatMap(({ grade, from }) => (grade === "poor" ? [] : [clock(from)]))
  return [times.sort()[0] ?? "", times.at(-1) ?? ""]
}

const preparatory = meeting("预备会议", "08:00-08:30", "A", "p", { kind: "PREPARATORY" })
const presidium = meeting("主席团会议", "09:00-09:30", "B", "p", { kind: "PRESIDIUM" })
const opening = meeting("开幕", "10:00-11:00", "A", "p q", { kind: "PLENARY" })
const debate = meeting("审议", "13:00-14:00", "B", "q", { kind: "DELEGATION" })
const closing = meeting("闭幕", "16:00-17:00", "A", "p q", { kind: "PLENARY" })
const session = [preparatory, presidium, opening, debate, closing]

describe("what is offered keeps the order of a session", () => {
  test.each([
    ["the presidium between the preparatory meeting and the opening", presidium.id, ["08:30", "09:30"]],
    ["a debate between what was heard and what decides", debate.id, ["11:00", "15:00"]],
    ["the closing after the debate it decides on", closing.id, ["14:00", "20:00"]],
  ])("%s", (_, id, times) => expect(offered(session, id)).toEqual(times))

  test("a meeting without a time comes after the preparatory meeting, too", () => {
    const open = { ...presidium, from: null, to: null, minutes: 30 }
    expect(offered([{ ...preparatory, from: at("12:00"), to: at("12:30") }, open], open.id)[0]).toBe("12:30")
  })

  test("a presidium that runs into the opening is offered earlier times, not later ones", () => {
    const late = { ...presidium, from: at("09:45"), to: at("10:15") }
    const plan = planOf([preparatory, late, opening, debate, closing], { settings: { meals: [] } })
    const prepared = prepare(plan)
    const [clash] = findConflicts(plan, prepared)
    if (!clash) throw new Error("no conflict")
    const times = solvingMoves(clash, prepared).flatMap((one) =>
      one.kind === "time" && one.meetingId === late.id ? [clock(one.from)] : [],
    )
    expect(times).toEqual(["09:30"])
  })
})
