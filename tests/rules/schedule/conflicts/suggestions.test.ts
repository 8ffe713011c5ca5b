import { expect, test } from "vitest"
import { withoutPerson } from "@/lib/core/meetings/rules/take-off"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { fromMinutes, overlaps } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { alternatives, solvingMoves } from "@/lib/schedule/conflicts/rules/alternatives"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { finderFor } from "@/lib/schedule/conflicts/rules/finder/finder"
import { freeTimes } from "@/lib/schedule/conflicts/rules/finder/free-times"
import { inputOfMeeting } from "@/lib/schedule/conflicts/rules/finder/input"
import { planWith } from "@/lib/schedule/conflicts/rules/move-effect"
import { openChoices, personFixes, successorsFor } from "@/lib/schedule/conflicts/rules/person-fixes"
import { type Prepared, prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { foldSlotConflicts } from "@/lib/schedule/conflicts/rules/slot-conflicts"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { at, meeting, person, planOf, who, ZONE } from "./plans"
import { absentOn, DAYS, randomConference, signedUp } from "./random-conference"
import { busyPlan, generator } from "./random-plan"

const SEEDS = Array.from({ length: 25 }, (_, i) => i + 1)
const isForAll = ({ id }: MeetingPlan): boolean => /keynote|panel|lunch|coffee/.test(id)
const span = ({ from, to }: MeetingPlan) => ({ from: from ?? 0, to: to ?? 0 })

test("a workshop's room clash first offers the free studio at the same time, and never the lobby, terrace or hall", () => {
  for (const seed of SEEDS) {
    const prepared = prepare(randomConference(seed))
    const offers = findConflicts(prepared.plan, prepared)
      .filter(({ kind }) => kind === "room_taken")
      .flatMap((finding) => alternatives(finding, prepared))
    expect(offers[0], `seed ${seed}`).toMatchObject({ kind: "room", roomId: "s3", wait: 0 })
    expect(offers.map(({ kind }) => kind).join()).toMatch(/^room,room(,time)*$/)
  }
})

/** Every other time that the finder or a suggestion offers for a session. */
function offeredTimes(session: MeetingPlan, prepared: Prepared): { from: number; to: number }[] {
  const days = DAYS.map((iso) => ({ iso, from: at(`${iso} 00:00`), to: at(`${iso} 24:00`) }))
  const free = freeTimes(finderFor(inputOfMeeting(session, prepared), prepared), days, 30).filter(
    ({ grade }) => grade !== "poor",
  )
  const suggested = findConflicts(prepared.plan, prepared)
    .filter(({ a, b }) => a === session.id || b === session.id)
    .flatMap((finding) => solvingMoves(finding, prepared))
    .flatMap((offer) => (offer.kind === "time" && offer.meetingId === session.id ? offer : []))
  return [...free, ...suggested].filter(({ from }) => from !== session.from)
}

test("no offered time puts a session for all beside another, takes a speaker twice, or loses somebody who comes now", () => {
  const reached = { sameDay: 0, otherDay: 0, keptToItsDay: 0 }
  for (const seed of SEEDS.slice(0, 10)) {
    const prepared = prepare(randomConference(seed))
    const { meetings, said = [], participants } = prepared.plan
    const isAway = (id: string, from: number): boolean =>
      said.some(
        (entry) =>
          entry.participationId === id && (entry.from ?? 0) <= from * 60_000 && from * 60_000 < (entry.to ?? 0),
      )
    for (const session of meetings) {
      const own = Array.from(prepared.peopleOf(session.id), (number) => participants[number]?.id ?? "")
      const coming = (isForAll(session) ? participants.map(({ id }) => id) : own).filter(
        (id) => !isAway(id, span(session).from),
      )
      const times = offeredTimes(session, prepared)
      for (const time of times) {
        const beside = meetings.filter((other) => other !== session && overlaps(span(other), time))
        const shared = beside
          .flatMap(({ id }) => [...prepared.peopleOf(id)])
          .map((number) => participants[number]?.id ?? "")
        expect(
          {
            forAll: beside.filter((other) => isForAll(other) || isForAll(session)).map(({ id }) => id),
            twice: shared.filter((id) => coming.includes(id) && own.includes(id)),
            lost: coming.filter((id) => isAway(id, time.from)),
          },
          `seed ${seed}, ${session.id}`,
        ).toEqual({ forAll: [], twice: [], lost: [] })
      }
      const days = new Set(times.map(({ from }) => dayOf(fromMinutes(from), ZONE)))
      reached.sameDay += times.length
      reached[days.size > 1 ? "otherDay" : "keptToItsDay"] += 1
    }
  }
  for (const count of Object.values(reached)) expect(count).toBeGreaterThan(20)
})

test("parallel talks may stay parallel, and an exhibition that lasts all day stands in nobody's way", () => {
  const talks = [
    meeting("exhibition", "08:00-18:00", "far", ""),
    meeting("a", "09:00-10:00", "A", ""),
    meeting("b", "09:00-10:00", "A", ""),
    meeting("c", "10:00-11:00", "B", ""),
    meeting("d", "10:00-11:00", "", ""),
  ]
  const prepared = prepare(planOf(talks, { settings: { hasOpenSessions: true, meals: [] } }))
  const offers = findConflicts(prepared.plan, prepared)
    .filter(({ kind }) => kind === "room_taken")
    .flatMap((finding) => alternatives(finding, prepared))
  expect(offers).toContainEqual(expect.objectContaining({ kind: "time", from: at("10:00") }))
})

test("one person's clash moves no session, and each fix for the person solves it without causing another", () => {
  let solved = 0
  for (const seed of SEEDS) {
    const prepared = prepare(randomConference(seed))
    const { plan } = prepared
    const clashes = (of: ConflictPlan) => findConflicts(of).filter(({ kind }) => kind === "person_twice")
    for (const finding of clashes(plan)) {
      const fixes = personFixes(finding, prepared)
      expect(fixes.length > 0).toBe(finding.people.length === 1)
      if (fixes.length === 0) continue
      expect(alternatives(finding, prepared)).toEqual([])
      expect([fixes[0]?.kind, fixes[0]?.meeting.kind]).toEqual(["takeOff", "PANEL"])
      for (const fix of fixes)
        for (const successor of fix.kind === "replace" ? successorsFor(fix, prepared).slice(0, 6) : [null]) {
          const after = planWith(plan, [withoutPerson(fix.meeting, fix.person, successor, plan.participants)])
          expect(clashes(after).map(({ id }) => id)).toEqual(
            clashes(plan)
              .map(({ id }) => id)
              .filter((id) => id !== finding.id),
          )
          solved += 1
        }
    }
  }
  expect(solved).toBeGreaterThan(100)
})

test("a sign-up can be exchanged only for a session that has a place, on a day and at a time that suit the person", () => {
  const session = (id: string, time: string) => meeting(id, time, "", "", { scopes: [signedUp(id)] })
  const meetings = [
    meeting("talk", "09:00-10:00", "A", "", { scopes: who("p", "SPEAK") }),
    ...["chosen", "parallel"].map((id) => session(id, "09:00-10:00")),
    ...["later", "full"].map((id) => session(id, "11:00-12:00")),
    session("tomorrow", "2027/01/13 09:00-2027/01/13 10:00"),
  ]
  const participants = [person("p", { optionIds: ["chosen"] }), person("q", { optionIds: ["full"] })]
  const prepared = prepare(planOf(meetings, { participants, said: [absentOn("p", "2027-01-13")] }))
  const [fix] = findConflicts(prepared.plan, prepared).flatMap((finding) => personFixes(finding, prepared))
  if (!fix) throw new Error("no fix")
  expect(fix).toMatchObject({ kind: "signUp", optionId: "chosen" })
  const choices = meetings.slice(1).map(({ id }) => ({ id, label: id, places: 1 }))
  expect(openChoices(fix, choices, prepared).map(({ id }) => id)).toEqual(["later"])
})

const NAMES = [
  "Lunch",
  "Keynote",
  "Workshop",
  "Lobby",
  "Ballroom",
  "Breakout 1",
  "Breakout 2",
  "Group A",
  "Group B",
  "第一组讨论",
  "第二组讨论",
  "午餐",
  "餐厅",
]

/** The plan with other titles, and other names of rooms and groups. */
function renamed(plan: ConflictPlan, seed: number): ConflictPlan {
  const next = generator(seed)
  const some = (): string => NAMES[next(NAMES.length)] ?? ""
  const prefix = some()
  return {
    ...plan,
    rooms: plan.rooms.map((place) => ({ ...place, name: some() })),
    participants: plan.participants.map((member) => ({
      ...member,
      groupName: member.groupName && prefix + member.groupName,
    })),
    meetings: plan.meetings.map((session) => ({
      ...session,
      title: some(),
      scopes: session.scopes.map((item) => (item.kind === "GROUP" ? { ...item, ref: prefix + item.ref } : item)),
    })),
  }
}

/** Two groups that meet side by side, while a third session needs somebody of each. */
const groupMeetings = (): MeetingPlan[] => [
  ...["g0", "g1"].map((ref, i) =>
    meeting(ref, "19:00-20:00", `s${i}`, "", {
      scopeText: ref,
      scopes: [{ role: "ATTEND", kind: "GROUP", ref, participationId: null }],
    }),
  ),
  meeting("board", "19:30-20:30", "hall", "p0 p1 p2 p3"),
]

test("renaming sessions, rooms and groups changes no finding and no suggestion", () => {
  const outcomeOf = (plan: ConflictPlan) => {
    const prepared = prepare(plan)
    return foldSlotConflicts(findConflicts(plan, prepared), prepared).map((finding) => ({
      finding,
      moves: solvingMoves(finding, prepared),
      fixes: personFixes(finding, prepared).map(({ kind, meeting: { id } }) => `${kind} ${id}`),
    }))
  }
  for (const seed of SEEDS.slice(0, 12)) {
    const conference = randomConference(seed)
    const busy = busyPlan(seed, 12)
    for (const plan of [
      { ...conference, meetings: [...conference.meetings, ...groupMeetings()] },
      { ...busy, settings: { ...busy.settings, termChanges: false } },
    ]) {
      const outcome = outcomeOf(plan)
      expect(outcome.length).toBeGreaterThan(0)
      expect(outcomeOf(renamed(plan, seed)), `seed ${seed}`).toEqual(outcome)
    }
  }
})
