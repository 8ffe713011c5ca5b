import { expect, it } from "vitest"
import { pollingFor } from "@/lib/deputies/polls/queries/page"
import { savePollInput } from "@/lib/deputies/polls/schema/inputs"
import { announcePoll, issuePollBallots, typePollSheet } from "@/lib/deputies/polls/store/count"
import { annulPoll, approvePoll, deletePoll, followPoll, savePoll } from "@/lib/deputies/polls/store/poll"
import { followProjects } from "@/lib/deputies/polls/store/projects"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { DEPUTIES, type OpeningDay, onTheDay, openingDay } from "@/tests/store/day/attendance/day"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()
const NINE = onTheDay("09:00")

const draft = (day: OpeningDay, more: object) =>
  savePoll(
    day.organiser,
    savePollInput.parse({ ...day.ask, electionId: null, title: "票决", colour: "pink", lines: "", ...more }),
    NINE,
  )

/** Issues the ballots of a new poll to all four deputies. */
async function issued(day: OpeningDay, more: object) {
  await day.enter(DEPUTIES)
  const ask = { ...day.ask, ...accepted(await draft(day, more)) }
  expect(await db().poll.count({ where: { eventId: day.eventId, createdAt: { not: NINE } } })).toBe(0)
  accepted(await approvePoll(day.organiser, ask, NINE))
  expect(codeOf(await issuePollBallots(day.organiser, { ...ask, issued: 5, headCountId: "" }, NINE))).toBe(
    "issued_not_present",
  )
  accepted(await issuePollBallots(day.organiser, { ...ask, issued: 4, headCountId: "" }, NINE))
  const type = (actor: Actor, candidates: object[]) =>
    typePollSheet(
      actor,
      { ...ask, boxId: "1", returned: 4, posts: [{ valid: 4, void: 0, candidates, others: [] }] },
      NINE,
    )
  return { ask, type }
}
const votes = (...all: number[]) => all.map((yes) => ({ for: yes, against: 4 - yes, abstain: 0 }))
const waits = async (day: OpeningDay) =>
  (await waitingFor(day.organiser, NINE)).map(({ code }) => code).filter((code) => /^(poll|projects)_/.test(code))

it("projects are chosen by a double count, become items, and are rated at the next session", async () => {
  const day = await openingDay()
  const { organiser, checker, outsider } = day
  const { id: bodyId } = await db().body.create({
    data: { name: "县人大", kind: "congress", events: { connect: { id: day.eventId } } },
  })
  const projects = { kind: "projects", lines: "修路 | 县交通局、县财政局\n供水\n公园 | 县城管局", places: 2 }
  expect(codeOf(await draft(day, { ...projects, places: 4 }))).toBe("poll_too_many_places")
  const { ask, type } = await issued(day, projects)
  expect(codeOf(await draft(day, projects))).toBe("poll_colour_taken")
  expect(codeOf(await deletePoll(organiser, ask, NINE))).toBe("poll_moved_on")

  expect(codeOf(await type(outsider, votes(4, 3, 1)))).toBe("no_such_event")
  expect(codeOf(await type(organiser, votes(4, 4, 1)))).toBe("count_too_many_marks")
  accepted(await type(organiser, votes(4, 3, 1)))
  accepted(await type(checker, votes(4, 1, 3)))
  expect([codeOf(await announcePoll(organiser, ask, NINE)), await waits(day)]).toEqual([
    "boxes_not_agreed",
    ["poll_to_confirm"],
  ])
  accepted(await type(checker, votes(4, 3, 1)))
  accepted(await announcePoll(organiser, ask, NINE))
  expect([codeOf(await followPoll(organiser, ask, NINE)), await waits(day)]).toEqual([
    "poll_moved_on",
    ["projects_to_follow"],
  ])

  const keys = (await pollingFor(organiser, day.ask, NINE)).projects.map(({ key }) => key)
  const follow = (...units: string[]) => {
    const ticked = units.map((unit, at) => ({ key: keys[at], take: true, unit }))
    return followProjects(
      organiser,
      { ...ask, supervisorId: organiser.id, deadline: "2027-12-31", projects: ticked },
      NINE,
    )
  }
  expect(await follow("县交通局", "")).toMatchObject({ refusal: { code: "project_without_unit", title: "供水" } })
  expect(await db().followUpItem.count()).toBe(0)
  for (const twice of await Promise.all([1, 2].map(() => follow("县交通局、县财政局", "县水利局")))) accepted(twice)
  expect((await pollingFor(organiser, day.ask, NINE)).projects.map(({ followUp }) => followUp)).toMatchObject([
    { title: "修路", unit: "县交通局", helpers: [{ name: "县财政局" }], due: "2027-12-31" },
    { title: "供水", unit: "县水利局" },
  ])
  expect([await db().followUpItem.count(), await waits(day)]).toEqual([2, []])

  await db().event.update({ where: { id: day.eventId }, data: { startsOn: "2026-01-13", endsOn: "2026-01-14" } })
  const next = await openingDay()
  await db().event.update({ where: { id: next.eventId }, data: { bodyId } })
  expect([(await pollingFor(next.organiser, next.ask, NINE)).unrated, await waits(next)]).toEqual([
    2,
    ["projects_to_rate"],
  ])
  expect(codeOf(await draft(next, { kind: "rating", projects: [`${ask.electionId}/2`] }))).toBe("no_such_project")
  const rating = await issued(next, { kind: "rating", projects: keys })
  const marks = [
    { for: 3, partly: 1, against: 0, abstain: 0 },
    { for: 1, partly: 1, against: 2, abstain: 0 },
  ]
  await db().person.create({ data: { name: "局长", unit: "县水利局", users: { connect: { id: next.second.id } } } })
  expect(await rating.type(next.second, marks)).toMatchObject({
    refusal: { code: "rated_unit_types", unit: "县水利局" },
  })
  expect(codeOf(await rating.type(next.organiser, [marks[0], { ...marks[1], partly: 2 }]))).toBe("rating_sum")
  for (const typist of [next.organiser, next.checker]) accepted(await rating.type(typist, marks))
  accepted(await announcePoll(next.organiser, rating.ask, NINE))
  expect((await pollingFor(organiser, day.ask, NINE)).ratings).toMatchObject([
    { key: keys[0], verdict: "satisfied" },
    { key: keys[1], verdict: "unsatisfied" },
  ])
  expect((await pollingFor(next.organiser, next.ask, NINE)).earlier.map(({ rated }) => rated)).toEqual([true, true])

  accepted(await annulPoll(organiser, { ...ask, reason: "计票有误" }, NINE))
  expect((await db().followUpItem.findMany()).map(({ state }) => state)).toEqual(["withdrawn", "withdrawn"])
  accepted(await followPoll(organiser, ask, NINE))
  expect((await pollingFor(organiser, day.ask, NINE)).polls).toMatchObject([
    { state: "annulled" },
    { state: "draft", number: 2, terms: { places: 2 } },
  ])
})
