import { expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { presenceIndex, type Said } from "@/lib/core/presence/rules/at-meeting"
import { plainPresence } from "@/lib/core/presence/rules/plain"
import type { PresenceScope } from "@/lib/core/presence/rules/scope"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { editJudge } from "@/lib/schedule/conflicts/rules/one-edit/judge"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { meeting, person, planOf, who } from "./plans"
import { told } from "./told"

const WHOLE: PresenceScope = { meetingId: null, from: null, to: null }
const AT_ONE: PresenceScope = { meetingId: "1", from: null, to: null }
const MORNING: PresenceScope = {
  meetingId: null,
  from: new Date("2027-01-12T00:00+08:00"),
  to: new Date("2027-01-12T12:00+08:00"),
}
const away = (participationId: string, scope: PresenceScope, more: Partial<Said> = {}): Said => ({
  participationId,
  scope,
  answer: "LEAVE",
  decision: "APPROVED",
  saidAt: new Date(0),
  reason: "",
  substituteName: "",
  substitutePost: "",
  substituteId: null,
  ...more,
})

const overlapping = (people: string, more: Partial<MeetingPlan> = {}) => [
  meeting("1", "08:00-09:00", "A", people, more),
  meeting("2", "08:30-10:00", "B", people),
]
const substitute = { answer: "SUBSTITUTE", substituteId: "w" } as const

test.each<[string, MeetingPlan[], Said[], string[]]>([
  ["nobody away", overlapping("p q"), [], ["person_twice 1/2 30 pq"]],
  [
    "somebody on leave from one of them is in the other",
    overlapping("p q"),
    [away("p", AT_ONE)],
    ["person_twice 1/2 30 q"],
  ],
  ["all shared people are away", overlapping("p"), [away("p", WHOLE)], []],
  ["all shared people are away that morning", overlapping("p"), [away("p", MORNING)], []],
  [
    "a leave nobody has approved",
    overlapping("p"),
    [away("p", WHOLE, { decision: "PENDING" })],
    ["person_twice 1/2 30 p"],
  ],
  ["the substitute is in both instead", overlapping("p"), [away("p", WHOLE, substitute)], ["person_twice 1/2 30 w"]],
  ["the substitute goes to the other meeting only", overlapping("p"), [away("p", AT_ONE, substitute)], []],
])("people who do not come are not wanted twice: %s", (_, meetings, said, expected) => {
  const participants = [..."pqrstuv"].map((id) => person(id)).concat(person("w", { standsForId: "p" }))
  const plain = JSON.parse(JSON.stringify(plainPresence(presenceIndex(said))))
  expect(told(meetings, { participants, said: plain })).toEqual(expected)
  const plan = planOf(meetings, { participants, said: plain })
  const [{ from, to }] = meetings as [MeetingPlan]
  const whole = findConflicts(plan)
  expect(editJudge(prepare(plan))({ meetingId: "1", roomId: "A", from, to })).toEqual(whole)
})

test("a substitute of somebody optional is optional too", () => {
  const scopes = who("p").map((item) => ({ ...item, optional: true }))
  const participants = [person("p"), person("w", { standsForId: "p" })]
  const severities = [[], [away("p", WHOLE, substitute)]].map((said) =>
    findConflicts(planOf(overlapping("p", { scopes }), { participants, said: plainPresence(presenceIndex(said)) })).map(
      ({ severity }) => severity,
    ),
  )
  expect(severities[0]).toHaveLength(1)
  expect(severities[1]).toEqual(severities[0])
})
