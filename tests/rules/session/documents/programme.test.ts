import { describe, expect, it } from "vitest"
import { MEETING_KINDS } from "@/lib/core/meetings/schema/kinds"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { buildDocument } from "@/lib/session/documents/rules/build"
import type { Paper } from "@/lib/session/documents/rules/paper"
import { staleSince } from "@/lib/session/documents/rules/printed/outdated"
import { programmeGrid } from "@/lib/session/documents/rules/programme/grid"
import { programmeList } from "@/lib/session/documents/rules/programme/list"
import { roomSigns } from "@/lib/session/documents/rules/programme/room-signs"
import { sessionLists } from "@/lib/session/documents/rules/programme/session-lists"
import { signInDocument } from "@/lib/session/documents/rules/sign-in"
import { buildSpreadsheet } from "@/lib/session/documents/rules/spreadsheet"
import { type DocumentKind, documentInput } from "@/lib/session/documents/schema"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { conferencePlan, session } from "@/tests/support/conference-plan"
import { person } from "@/tests/support/paper-plan"
import { collisions, type TextPage, textOf } from "@/tests/support/pdf-text"

const t = wordsFor("en", "documents")
const paperOf = (...meetings: SnapshotMeeting[]): Paper => ({
  plan: conferencePlan(meetings),
  version: 1,
  now: new Date(0),
  locale: "en",
  assembly: "ordinary",
  t,
})
const NEXT_DAY = { startsAt: "2027-05-07T09:00:00.000Z", endsAt: "2027-05-07T10:00:00.000Z" }
const SIGN_UP = {
  scopeText: "Which workshop? Budgets",
  attend: ["dan"],
  live: { optionIds: ["budgets"], signedUp: ["dan"], named: [] },
}

async function pagesOf(paper: Paper, kind: DocumentKind, meeting?: string): Promise<TextPage[]> {
  const built = buildDocument(paper, documentInput.parse({ kind, meeting }), new Map())
  if (!built) throw new Error(`nothing to print: ${kind}`)
  return textOf(renderPdf(built.template, built.data, { tags: false }))
}
const wordsOn = ({ boxes }: TextPage): string => boxes.map(({ text }) => text.replace(/\s/g, "")).join("")

describe("the grid", () => {
  // A cell is written as: title, rows, columns.
  it.each<[string, SnapshotMeeting[], string[], string[]]>([
    [
      "parallel sessions stand side by side",
      [session("a", "09:00-10:00", ["A"]), session("b", "09:30-11:00", ["B"])],
      ["A", "B"],
      ["a 0-2 0-1", "b 1-3 1-2"],
    ],
    ["neighbouring rooms share a cell", [session("a", "09:00-10:00", ["B", "A"])], ["A", "B"], ["a 0-1 0-2"]],
    [
      "a session is repeated in rooms that lie apart",
      [session("a", "09:00-10:00", ["A", "C"]), session("b", "09:00-10:00", ["B"])],
      ["A", "B", "C"],
      ["a 0-1 0-1", "a 0-1 2-3", "b 0-1 1-2"],
    ],
    [
      "a double booking divides its room",
      [session("a", "09:00-10:00", ["A"]), session("b", "09:00-10:00", ["A"]), session("c", "10:00-11:00", ["A"])],
      ["A"],
      ["a 0-1 0-1", "b 0-1 1-2", "c 1-2 0-2"],
    ],
    [
      "a session without a room comes last, and a cancelled one is left out",
      [
        session("a", "09:00-10:00", []),
        session("b", "09:00-10:00", ["B"]),
        session("c", "08:00-09:00", ["C"], { cancelled: true }),
      ],
      ["B", "No room set"],
      ["a 0-1 1-2", "b 0-1 0-1"],
    ],
    [
      "breaks and meals beside which nothing runs span all rooms",
      [
        session("a", "09:00-10:00", ["A"]),
        session("b", "09:00-10:00", ["B"]),
        session("c", "10:00-10:30", [], { kind: "BREAK" }),
        session("d", "10:30-11:30", ["C"], { kind: "MEAL" }),
      ],
      ["A", "B"],
      ["a 0-1 0-1", "b 0-1 1-2", "c 1-2 0-2", "d 2-3 0-2"],
    ],
    [
      "a break beside a session keeps its column",
      [session("a", "09:00-10:00", ["A"]), session("b", "09:00-10:00", ["B"], { kind: "BREAK" })],
      ["A", "B"],
      ["a 0-1 0-1", "b 0-1 1-2"],
    ],
    ["a day with only a meal is printed", [session("a", "19:00-21:00", ["A"], { kind: "MEAL" })], [""], ["a 0-1 0-1"]],
  ])("%s", (_, meetings, rooms, cells) => {
    const [page] = programmeGrid(paperOf(...meetings))?.pages ?? []
    expect(page?.rooms.map(({ name }) => name)).toEqual(rooms)
    expect(page?.cells.map((c) => `${c.card.title} ${c.top}-${c.bottom} ${c.left}-${c.right}`).sort()).toEqual(cells)
  })

  it.each([
    [8, [8]],
    [9, [5, 4]],
    [20, [7, 7, 6]],
  ])("spreads %i rooms over pages of %j", (count, sizes) => {
    const meetings = Array.from({ length: count }, (_, n) => session(`s${n}`, "09:00-10:00", [`Room ${n}`]))
    expect(programmeGrid(paperOf(...meetings))?.pages.map(({ rooms }) => rooms.length)).toEqual(sizes)
  })

  it("repeats a meal on each page of its day, and names its room", async () => {
    const talks = Array.from({ length: 9 }, (_, n) => session(`s${n}`, "09:00-10:00", [`Room ${n}`]))
    const paper = paperOf(...talks, session("Lunch", "12:00-13:00", ["Canteen"], { kind: "MEAL" }))
    const pages = await pagesOf(paper, "programme-grid")
    expect(pages.map((page) => /Lunch.*Canteen/.test(wordsOn(page)))).toEqual([true, true])
  })

  it("spreads twenty sessions at once in one room over pages, each session once", () => {
    const meetings = Array.from({ length: 20 }, (_, n) => session(`s${n}`, "09:00-10:00", ["A"]))
    expect(programmeGrid(paperOf(...meetings))?.pages.map(({ cells }) => cells.length)).toEqual([8, 8, 4])
  })

  it("has a page for each day, or for the day that is asked for", () => {
    const paper = paperOf(session("a", "09:00-10:00", ["A"]), session("b", "", ["B"], NEXT_DAY))
    const days = (day?: string) => programmeGrid(paper, day)?.pages.map((page) => page.day)
    expect([days(), days("2027-05-07"), days("2027-05-08")]).toEqual([
      ["Thu 6 May 2027", "Fri 7 May 2027"],
      ["Fri 7 May 2027"],
      undefined,
    ])
  })
})

describe("the list", () => {
  const only = (more: Partial<SnapshotMeeting>) =>
    programmeList(paperOf(session("a", "09:00-10:00", ["A"], more))).days[0]?.slots[0]?.sessions[0]

  it("orders parallel sessions by room, and names a speaker's organisation", () => {
    const paper = paperOf(session("b", "09:00-10:00", ["B"]), session("a", "09:00-10:00", ["A"], { speak: ["bob"] }))
    const people = paper.plan.people.map((person) => ({ ...person, unit: "Acme" }))
    const { sessions } = programmeList({ ...paper, plan: { ...paper.plan, people } }).days[0].slots[0]
    expect(sessions.map(({ title }) => title)).toEqual(["a", "b"])
    expect(sessions[0].people[0].names).toEqual(["Bob Ray (Acme)"])
  })

  it("puts sessions that begin together in one slot, and those without a time last", () => {
    const { days } = programmeList(
      paperOf(
        session("open", "", [], { startsAt: null, endsAt: null }),
        session("late", "11:00-12:00", ["A", "B"]),
        session("short", "09:00-09:30", ["B"]),
        session("long", "09:00-10:00", ["A"]),
      ),
    )
    const slots = days.flatMap((day) =>
      day.slots.map((slot) => [slot.time, ...slot.sessions.map((s) => `${s.title}@${s.place}`)]),
    )
    expect(slots).toEqual([
      ["09:00", "long@A", "short@B"],
      ["11:00", "late@A + B"],
      ["", "open@"],
    ])
  })

  it.each<[Partial<SnapshotMeeting>, string[]]>([
    [
      { speak: ["ann", "bob"], chair: ["dan"], moderate: ["dan"] },
      ["Speakers: Ann van der Meer,Bob Ray", "Moderator: Dan Wu"],
    ],
    [{ chair: ["dan", "eve"], moderate: ["dan"], chairText: "Eve Adler" }, ["Moderator: Dan Wu", "Chair: Eve Adler"]],
    [{ chair: ["dan", "eve"], chairText: "The board" }, ["Chair: The board"]],
    [
      { speak: ["ann", "bob"], away: [{ participationId: "ann", standing: "onLeave", substituteId: null }] },
      ["Speaker: Bob Ray"],
    ],
  ])("bills %j as %j", (more, lines) => {
    expect(only(more)?.people.map(({ label, names }) => `${label}: ${names}`)).toEqual(lines)
  })

  it.each<[Partial<SnapshotMeeting>, string]>([
    [SIGN_UP, "Sign-up required"],
    [{ open: true }, ""],
    [{ scopeText: "Everybody", attend: ["ann", "bob", "cara", "dan", "eve"] }, ""],
    [{ scopeText: "Everybody except Bob Ray", attend: ["ann", "cara", "dan", "eve"] }, "By invitation"],
  ])("words the audience of %j as %j", (more, words) => {
    expect(only(more)?.audience).toBe(words)
  })

  it("names the group for which a session is", () => {
    const paper = paperOf(session("a", "09:00-10:00", ["A"], { attend: ["ann", "bob"] }))
    const people = paper.plan.people.map((one, at) => ({ ...one, groupId: at < 2 ? "north" : null }))
    const groups = [{ id: "north", kind: "DELEGATION" as const, name: "North", shortName: "N", position: 0 }]
    const { days } = programmeList({ ...paper, plan: { ...paper.plan, people, groups } })
    expect(days[0]?.slots[0]?.sessions[0]?.audience).toBe("For North")
  })

  it("keeps a form's question off the PDF and the spreadsheet", async () => {
    const paper = paperOf(session("Budgets", "09:00-10:00", ["A"], { ...SIGN_UP, speak: ["bob"] }))
    const sheet = JSON.stringify(buildSpreadsheet(paper, documentInput.parse({ kind: "schedule" })))
    for (const text of [sheet.replaceAll(" ", ""), (await pagesOf(paper, "schedule")).map(wordsOn).join("")]) {
      expect(text).toMatch(/Sign-uprequired.*BobRay/)
      expect(text).not.toContain("Which")
    }
  })

  it.each([
    ["ordinary", "programme-list"],
    ["congress", "schedule"],
    ["committee", "schedule"],
  ] as const)("prints the schedule of an event of type %s with the template %s", (assembly, template) => {
    const paper = { ...paperOf(session("a", "09:00-10:00", ["A"])), assembly }
    expect(buildDocument(paper, documentInput.parse({ kind: "schedule" }), new Map())?.template).toBe(template)
  })

  it("names the day above the first session of every page", async () => {
    const days = [{}, NEXT_DAY].flatMap((day, at) =>
      Array.from({ length: 30 }, (_, n) => session(`Talk${at}-${n}`, "09:00-10:00", ["A"], day)),
    )
    const pages = (await pagesOf(paperOf(...days), "schedule")).map(wordsOn)
    const tops = pages.map((words) => /(?:(Thu|Fri)\dMay2027.*?)?Talk(\d)/.exec(words)?.slice(1).join())
    expect(pages.length).toBeGreaterThan(2)
    expect([...new Set(tops)]).toEqual(["Thu,0", "Fri,1"])
  })
})

it.each<[Partial<SnapshotMeeting>, string[]]>([
  [{ description: "New" }, ["schedule"]],
  [{ track: "New" }, ["schedule", "programme-grid", "room-signs"]],
  [{ speak: ["ann"] }, ["schedule", "programme-grid", "room-signs", "session-lists"]],
  [{ cancelled: true }, ["schedule", "programme-grid", "room-signs", "session-lists"]],
  [{ attend: ["bob", "dan"] }, ["session-lists"]],
  [{ serve: ["ann"] }, []],
])("the change %j outdates %j", (change, outdated) => {
  const planWith = (more: Partial<SnapshotMeeting>) =>
    conferencePlan([session("a", "09:00-10:00", ["A"], { attend: ["bob"], ...more })])
  const before = planWith({})
  expect(staleSince(() => before, planWith(change), t, "ordinary").programme).toEqual(outdated)
})

describe("room signs", () => {
  const paper = paperOf(
    session("a", "09:00-10:00", ["A", "B"], { speak: ["bob"], track: "Money" }),
    session("b", "10:00-11:00", ["B"], { cancelled: true }),
    session("c", "", ["A"], NEXT_DAY),
  )

  it("exist for each room and day in use, a page each", async () => {
    expect(
      roomSigns(paper)?.signs.map(({ day, room, sessions }) => [day, room, ...sessions.map((s) => s.title)]),
    ).toEqual([
      ["Thu 6 May 2027", "A", "a"],
      ["Thu 6 May 2027", "B", "a", "(cancelled) b"],
      ["Fri 7 May 2027", "A", "c"],
    ])
    expect(await pagesOf(paper, "room-signs")).toHaveLength(3)
  })

  it("show only the times of a restricted meeting", () => {
    const shown = JSON.stringify(roomSigns({ ...paper, isRestricted: true }))
    expect(shown).toContain("09:00–10:00")
    expect(shown).not.toMatch(/Bob|Money|Spring|"title":"a"/)
  })
})

it("lists the names of each session that has attendees on a page of its own, speakers first", async () => {
  const away = [{ participationId: "eve", standing: "onLeave" as const, substituteId: null }]
  const paper = paperOf(
    session("Second", "11:00-12:00", ["A"], { attend: ["bob", "eve"], speak: ["dan"], away }),
    session("First", "09:00-10:00", ["A"], { attend: ["cara"] }),
    session("Dropped", "13:00-14:00", ["A"], { attend: ["cara"], cancelled: true }),
  )
  const lists = sessionLists(paper)?.lists ?? []
  expect(
    lists.map(({ lines, rows }) => [lines.at(-1), ...rows.map(({ name, remark }) => `${name}|${remark}`)]),
  ).toEqual([
    ["1 expected", "Cara Ortiz-Lindqvist|"],
    ["2 expected", "Dan Wu|Speaker", "Eve Adler|Apologies", "Bob Ray|"],
  ])
  expect((await pagesOf(paper, "session-lists")).map((page) => /First|Second/.exec(wordsOn(page))?.[0])).toEqual([
    "First",
    "Second",
  ])
})

describe("a session that is open to all", () => {
  const keynote = (more: Partial<SnapshotMeeting>) => session("Keynote", "09:00-10:00", ["A"], { open: true, ...more })

  it.each([[["ann"]], [[]]])("has a sign-in sheet with its speakers %j, then blank lines", async (speak) => {
    const paper = paperOf(keynote({ speak }))
    const names = signInDocument(paper, "Keynote")?.sheets.map(({ rows }) => rows.map(({ name }) => name))
    expect(names).toEqual([[...speak.map(() => "Ann van der Meer"), ...Array(20 - speak.length).fill("")]])
    const pages = (await pagesOf(paper, "sign-in", "Keynote")).map(wordsOn)
    expect(pages).toEqual([expect.stringContaining("Opentoall")])
    expect(pages.join()).not.toMatch(/expected/i)
  })

  it.each([
    [60, 60],
    [3000, 200],
  ])("at an event of %i people has %i lines to sign", (count, lines) => {
    const paper = paperOf(keynote({}))
    const people = Array.from({ length: count }, (_, n) => person(`p${n}`, `Guest ${n}`))
    expect(signInDocument({ ...paper, plan: { ...paper.plan, people } }, "Keynote")?.sheets[0]?.rows).toHaveLength(
      lines,
    )
  })

  it("has one page among the lists of names, with its speakers and blank lines", async () => {
    const paper = paperOf(keynote({ speak: ["ann"] }))
    expect(sessionLists(paper)?.lists).toMatchObject([{ rows: [{ name: "Ann van der Meer" }], blankLines: 23 }])
    const pages = (await pagesOf(paper, "session-lists")).map(wordsOn)
    expect(pages).toEqual([expect.stringMatching(/Opentoall.*Signature.*AnnvanderMeer.*2324/)])
    expect(pages.join()).not.toMatch(/expected/i)
  })

  it("is left out of the lists of names if it is a break, a meal or registration", () => {
    const open = MEETING_KINDS.map((kind) => session(kind, "09:00-10:00", ["A"], { kind, open: true }))
    const dinner = session("Dinner", "19:00-21:00", ["A"], { kind: "MEAL", attend: ["ann"] })
    const listed = sessionLists(paperOf(...open, dinner))?.lists.map(({ title }) => title) ?? []
    expect([...MEETING_KINDS, "Dinner"].filter((title) => !listed.includes(title))).toEqual([
      "REGISTRATION",
      "BREAK",
      "MEAL",
    ])
  })
})

it.each(["schedule", "programme-grid", "room-signs"] as const)(
  "%s prints every title and track of a crowded day whole, with no text over another",
  async (kind) => {
    const meetings = Array.from({ length: 8 * 14 }, (_, n) => {
      const from = Date.UTC(2027, 4, 6, 9, Math.floor(n / 8) * 25 + (n % 3) * 2)
      return session(`No. ${n}: ${"reproducible #builds ".repeat(1 + (n % 5))}*end*`, "", [`Room ${n % 8}`], {
        startsAt: new Date(from).toISOString(),
        endsAt: new Date(from + 20 * 60_000).toISOString(),
        track: `Track ${n}.`,
        speak: ["ann", "cara"],
      })
    })
    const pages = await pagesOf(paperOf(...meetings), kind)
    const text = pages.map(wordsOn).join("")
    const wanted = meetings.flatMap(({ title, track = "" }) => [title, track])
    expect(wanted.filter((words) => !text.includes(words.replace(/\s/g, "")))).toEqual([])
    expect(pages.flatMap(collisions)).toEqual([])
  },
)
