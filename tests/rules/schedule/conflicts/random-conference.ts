import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import type { PlainSaid } from "@/lib/core/presence/rules/plain"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { at, meeting, person, planOf, room, who } from "./plans"
import { generator } from "./random-plan"

export const DAYS = ["2027-01-12", "2027-01-13"]
const STUDIOS = ["s0", "s1", "s2", "s3"]

export const signedUp = (optionId: string): ScopeItem => ({
  role: "ATTEND",
  kind: "OPTION",
  ref: "",
  participationId: null,
  optionId,
})

/** The person is not at the event on this day. */
export const absentOn = (participationId: string, day: string): PlainSaid => ({
  participationId,
  answer: "LEAVE",
  decision: "APPROVED",
  substituteId: null,
  meetingId: null,
  from: at(`${day} 00:00`) * 60_000,
  to: at(`${day} 24:00`) * 60_000,
  saidAt: 0,
})

/**
 * Two days with a keynote, a panel and lunch for all, and workshops to sign up for. On the second day two workshops share a studio
 * while another studio is free. Rooms come in any order, and the lobby and the terrace may fit more snugly than a studio.
 */
export function randomConference(seed: number): ConflictPlan {
  const next = generator(seed)
  const people = Array.from({ length: 40 }, (_, i) =>
    person(`p${i}`, { groupName: `g${i % 2}`, optionIds: [`o0${i % 4}`, `o1${i % 4}`] }),
  )
  const speakers = Array.from({ length: 8 }, (_, i) => person(`sp${i}`))
  const session = (
    id: string,
    from: number,
    minutes: number,
    roomId: string,
    more: Partial<MeetingPlan>,
  ): MeetingPlan => meeting(id, "", roomId, "", { from, to: from + minutes, ...more })
  const meetings = DAYS.flatMap((iso, day) => {
    const start = at(`${iso} 08:00`) + 15 * next(5)
    const workshops = start + 300 + 15 * next(6)
    const panel = start + 90 + 15 * next(3)
    const length = 60 + 30 * next(3)
    return [
      session(`coffee${day}`, start - 30, 30, "lobby", { kind: "BREAK" }),
      session(`keynote${day}`, start, 60, "hall", { kind: "TALK", scopes: who("sp4", "SPEAK") }),
      session(`panel${day}`, panel, 60, "hall", { kind: "PANEL", scopes: who("sp5 sp6 sp7", "SPEAK") }),
      session(`talk${day}`, panel + 15, 45, "s0", {
        kind: "TALK",
        scopes: who(next(2) === 0 ? "sp5" : "sp5 sp6", "SPEAK"),
      }),
      session(`lunch${day}`, start + 225, 60, "terrace", { kind: "MEAL" }),
      ...STUDIOS.map((studio, i) =>
        session(`workshop${day}${i}`, workshops, length, day === 1 && i === 3 ? "s2" : studio, {
          kind: "WORKSHOP",
          track: `track${next(2)}`,
          scopes: [signedUp(`o${day}${i}`), ...who(`sp${i}`, "SPEAK")],
        }),
      ),
    ]
  })
  const seats = (id: string, capacity: number) => room(id, { capacity, layouts: [{ layout: "", capacity }] })
  const rooms = [
    seats("lobby", 11 + next(40)),
    seats("terrace", 11 + next(40)),
    seats("hall", 60),
    ...STUDIOS.map((id) => seats(id, 12 + next(30))),
  ]
    .map((place) => ({ place, order: next(100) }))
    .sort((a, b) => a.order - b.order)
    .map(({ place }) => place)
  const participants = [...people, ...speakers]
  const said = participants.filter(() => next(12) === 0).map(({ id }) => absentOn(id, DAYS[next(2)] ?? ""))
  return planOf(meetings, { participants, rooms, said, settings: { hasOpenSessions: true, meals: [] } })
}
