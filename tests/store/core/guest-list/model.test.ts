// @module-tag long
import { expect, test } from "vitest"
import { deskFor } from "@/lib/day/attendance/queries/desk"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { cateringPlan } from "@/lib/session/documents/queries/catering"
import { loadDiners } from "@/lib/session/documents/queries/diners"
import { planToPrint } from "@/lib/session/documents/queries/plan"
import { cateringList } from "@/lib/session/documents/rules/catering"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { randomOf } from "@/tests/support/random"
import { conference, FRIDAY, NOW, THURSDAY } from "./conference"

freshDatabase({ forEachTest: true })

const NAMES = ["Ann Young", "Tom Reed", "Eve Hill", "Ida Moss", "Liam Hart"]
const PLACES = 2
const TICKETS = { "Both days": [THURSDAY, FRIDAY], "Thursday only": [THURSDAY], "Friday only": [FRIDAY] }
const VALUES = {
  RSVP: ["Yes", "No"],
  Ticket: Object.keys(TICKETS),
  Workshop: ["Maps", "Coins", ""],
  Dinner: ["Yes", "No"],
  "Main course": ["Beef", "Salmon"],
}

/** What the guest list should be, kept without any of the product's code. */
function createModel(file) {
  const people = Object.fromEntries(NAMES.map((name) => [name, { ...file[name] }]))
  let queue = NAMES.filter((name) => people[name].Workshop === "Maps")
  let placed = []
  /** Those who keep Coins while they wait for Maps. */
  const keeping = new Set()
  /** "name column" for each answer that no file may replace. */
  const entered = new Set()
  const comes = (name) => people[name].RSVP === "Yes"
  function settle() {
    placed = placed.filter((name) => comes(name) && queue.includes(name))
    placed = [...new Set([...placed, ...queue.filter(comes)])].slice(0, PLACES)
    for (const name of placed) keeping.delete(name)
  }
  settle()
  return {
    people,
    settle,
    isEntered: (name, column) => entered.has(`${name} ${column}`),
    change(name, given, isFile = false) {
      const before = people[name]
      const after = { ...before, ...given }
      const mayDrop = (column) => !(isFile && entered.has(`${name} ${column}`))
      if (after.Ticket === "Friday only" && before.Ticket !== "Friday only") {
        if (after.Workshop === before.Workshop && mayDrop("Workshop")) after.Workshop = ""
        if (after.Dinner === "Yes" && before.Dinner === "Yes" && mayDrop("Dinner")) after.Dinner = ""
      }
      if (after.Workshop !== before.Workshop) {
        queue = [...queue.filter((other) => other !== name), ...(after.Workshop === "Maps" ? [name] : [])]
        if (before.Workshop === "Coins" && after.Workshop === "Maps" && after.RSVP === "Yes") keeping.add(name)
        else keeping.delete(name)
      }
      for (const column of isFile ? [] : Object.keys(VALUES))
        if (after[column] !== before[column] || given[column]) entered.add(`${name} ${column}`)
      people[name] = after
    },
    sessionsOf(name) {
      const { Ticket, Workshop, Dinner } = people[name]
      const [first, second] = [THURSDAY, FRIDAY].map((day) => TICKETS[Ticket].includes(day))
      const all = [
        first && "Keynote",
        placed.includes(name) ? "Maps" : (Workshop === "Coins" || keeping.has(name)) && "Coins",
        first && "Panel",
        Dinner === "Yes" && "Dinner",
        second && "Closing plenary",
      ]
      return comes(name) ? all.filter(Boolean) : []
    },
    waits: (name) => comes(name) && queue.includes(name) && !placed.includes(name),
  }
}

test.each([1, 3, 8])(
  "imports, edits and answers in any order: table, phone, seats, caterer, desk and door agree with a model (seed %i)",
  async (seed) => {
    const random = randomOf(seed)
    const pick = (values) => values[random(values.length)]
    const forum = await conference()
    const { actor, eventId } = forum
    const file = Object.fromEntries(
      NAMES.map((name, at) => [
        name,
        {
          RSVP: "Yes",
          Ticket: at === 4 ? "Thursday only" : "Both days",
          Workshop: at === 4 ? "Coins" : "Maps",
          Dinner: at === 2 ? "No" : "Yes",
          "Main course": VALUES["Main course"][at % 2],
        },
      ]),
    )
    const csv = () =>
      [
        `Name,Email,${Object.keys(VALUES)}`,
        ...NAMES.map((name, at) => `${name},p${at}@example.org,${Object.values(file[name])}`),
      ].join("\n")
    await forum.addProgramme(PLACES)
    accepted(await forum.addPeople(csv()))
    accepted(await seatEverybody(actor, { eventId }))
    await forum.publish()
    await forum.openForm()
    const model = createModel(file)
    const ids = Object.fromEntries(await Promise.all(NAMES.map(async (name) => [await forum.idOf(name), name])))
    const meetings = await db().meeting.findMany({ where: { eventId } })
    const dinner = meetings.find(({ title }) => title === "Dinner")
    const attending = (title) => NAMES.filter((name) => model.sessionsOf(name).includes(title))
    const named = (some) => NAMES.filter((name) => some.some((id) => ids[id] === name))
    const listOf = (value) => (value === "" ? [] : [value])

    for (let step = 0; step < 25; step += 1) {
      const name = pick(NAMES)
      const column = pick([...Object.keys(VALUES), "Workshop"])
      const value = pick(VALUES[column])
      const way = pick(["import", "table", "form", "form", "publish"])
      const about = `step ${step}: ${way} ${name} ${column}=${value}`
      if (way === "import" && file[name][column] !== value && model.people[name][column] !== value) {
        file[name][column] = value
        const outcome = await forum.addPeople(csv())
        const isKept = model.isEntered(name, column)
        // A ticket's name is also stored as text, which the file replaces although the entered days stay.
        const writes = !isKept || column === "Ticket"
        expect(outcome.ok || outcome.refusal.code, about).toBe(writes ? true : "nothing_to_import")
        if (!isKept) model.change(name, { [column]: value }, true)
      } else if (way === "table") {
        const cell = {
          RSVP: ["reply", value === "Yes" ? "COMING" : "DECLINED"],
          Ticket: ["days", TICKETS[value]],
          Dinner: ["Dinner", value.toLowerCase()],
        }
        accepted(await forum.setCell(name, ...(cell[column] ?? [column, listOf(value)])))
        model.change(name, { [column]: value })
      } else if (way === "form") {
        const own = { ...model.people[name], RSVP: "Yes", [column]: value }
        const answers = {
          Workshop: listOf(own.Workshop),
          Dinner: listOf(own.Dinner.toLowerCase()),
          "Main course": own["Main course"],
        }
        const outcome = await forum.answer(name, {
          reply: own.RSVP === "Yes" ? "COMING" : "DECLINED",
          days: TICKETS[own.Ticket],
          answers,
        })
        const isStray =
          own.RSVP === "Yes" &&
          own.Ticket === "Friday only" &&
          !["", model.people[name].Workshop].includes(own.Workshop)
        expect(outcome.refusal?.code, about).toBe(isStray ? "choice_on_other_day" : undefined)
        if (!isStray) model.change(name, own.RSVP === "Yes" ? own : { RSVP: "No" })
      } else if (way === "publish") {
        accepted(await seatEverybody(actor, { eventId }))
        // The review frees the seats of those who have declined.
        await forum.publishIfChanged()
        const seats = await db().seatAssignment.findMany({ where: { plan: { meetingId: dinner.id } } })
        expect(named(seats.map(({ participationId }) => participationId)), about).toEqual(attending("Dinner"))
      }
      model.settle()

      const table = await forum.table()
      for (const who of NAMES) {
        const { RSVP, Workshop, Dinner } = model.people[who]
        const { Reply, Workshop: chosen = "", Dinner: dines = "" } = table[who]
        expect([Reply, chosen.split(" ")[0], chosen.includes("waiting"), dines], `${about}: row of ${who}`).toEqual([
          RSVP === "Yes" ? "Coming" : "Declined",
          Workshop,
          model.waits(who),
          Dinner,
        ])
        if (RSVP === "No") expect(table[who]["Seat · Dinner"], `${about}: seat of ${who}`).toBeUndefined()
        expect(await forum.schedule(who), `${about}: phone of ${who}`).toEqual(model.sessionsOf(who))
      }
      for (const { id, title } of meetings.filter((meeting) => !["Panel", "Dinner"].includes(meeting.title))) {
        // A session that nobody attends has no register.
        const { people = [] } = (await readRoll({ eventId, meetingId: id }, NOW)) ?? {}
        expect(
          named(people.filter(({ expected, away }) => expected && !away).map((person) => person.id)),
          `${about}: door of ${title}`,
        ).toEqual(attending(title))
      }
      for (const day of [THURSDAY, FRIDAY]) {
        const { lines } = await deskFor(actor, eventId, day, NOW, "en")
        const expected = NAMES.filter((who) =>
          model.sessionsOf(who).some((own) => (own === "Closing plenary") === (day === FRIDAY)),
        )
        expect(
          named(lines.flatMap(({ id, unexpected }) => (unexpected ? [] : id))),
          `${about}: desk on ${day}`,
        ).toEqual(expected)
      }
      const plan = await cateringPlan(actor, accepted(await planToPrint(actor, eventId, "latest")))
      const needs = new Map(
        (await loadDiners(eventId, dinner.id)).map(({ id, meal }) => [id, { diet: "", access: "", meal }]),
      )
      const blocks = cateringList(
        { plan, version: 1, now: NOW, locale: "en", t: wordsFor("en", "documents") },
        dinner.id,
        needs,
      ).detailed
      const served =
        blocks.find(({ title }) => title === "Meals by seat")?.rows.map((row) => `${row[2]} ${row[3]}`) ?? []
      expect(served.sort(), `${about}: caterer`).toEqual(
        attending("Dinner")
          .map((who) => `${who} ${model.people[who]["Main course"]}`)
          .sort(),
      )
    }
  },
)
