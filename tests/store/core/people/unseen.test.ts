import { beforeAll, describe, expect, it } from "vitest"
import { importRosterFile } from "@/lib/cli/demo/import-files"
import { takePersons } from "@/lib/core/directory/store/event-people"
import { previewImport } from "@/lib/core/guest-list/queries/import-preview"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { copyParticipants } from "@/lib/core/people/store/copy"
import { createParticipant, updateParticipant } from "@/lib/core/people/store/edit"
import { putSubstitute } from "@/lib/core/people/store/substitute"
import { absencesFor } from "@/lib/day/absence-rules/queries/page-data"
import { enterRecordsInput } from "@/lib/day/absence-rules/schema/inputs"
import { decideAbsence } from "@/lib/day/absence-rules/store/decide"
import { enterRecords, removeRecord } from "@/lib/day/absence-rules/store/enter"
import type { UserActor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { resolveOwner } from "@/lib/session/tasks/store/owners"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { uploadEvent } from "@/lib/workflows/event-file/store/import"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { sourcesWith } from "@/tests/support/sources"
import { makeEvent, makeUser, person } from "./office"

freshDatabase()

const NOW = new Date("2027-03-01T02:00Z")
const DEPUTY = { name: "赵一", phone: "13800000001" }
const EMAIL = "zhao@office.example"
const sheet = { name: "人员.csv", bytes: Buffer.from(`姓名,手机\n${DEPUTY.name},${DEPUTY.phone}`) }

let chief: UserActor
let host: UserActor
let congress: string
let deputy: { id: string; personId: string }

beforeAll(async () => {
  chief = await makeUser("chief", "ADMINISTRATOR")
  host = await makeUser("host", "ORGANISER")
  congress = await makeEvent({ user: host })
  const details = person(DEPUTY.name, { phone: DEPUTY.phone, email: EMAIL })
  const { id } = accepted(await createParticipant(host, { eventId: congress, ...details }))
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id } })
  // An id tells no age: the clock of the server that made it may have been ahead.
  deputy = { id, personId: "ffffffff-0000-7000-8000-000000000000" }
  await db().person.update({ where: { id: personId }, data: { id: deputy.personId } })
})

/** Tries to bring the deputy onto a list. Returns the event of that list. */
type Join = (actor: UserActor, eventId: string) => Promise<string>

/** Every file that puts somebody on a list, with a way through it or the reason why it cannot reach a stranger. */
const JOINS: Readonly<Record<string, Join | string>> = {
  "lib/core/people/store/edit.ts": async (actor, eventId) => {
    accepted(await createParticipant(actor, { eventId, ...person(DEPUTY.name, { phone: DEPUTY.phone }) }))
    return eventId
  },
  "lib/core/people/store/write-import.ts": async (actor, eventId) => {
    accepted(await importRosterFile(actor, eventId, sheet.bytes, sheet.name))
    return eventId
  },
  "lib/core/people/store/substitute.ts": async (actor, eventId) => {
    const { id } = accepted(await createParticipant(actor, { eventId, ...person("钱二") }))
    accepted(await inTransaction((tx) => putSubstitute(tx, actor, id, { ...DEPUTY, post: "" })))
    return eventId
  },
  "lib/core/directory/store/enlist.ts": async (actor, eventId) => {
    await takePersons(actor, { eventId, personIds: [deputy.personId], category: "DEPUTY" })
    return eventId
  },
  "lib/core/people/store/copy.ts": async (actor, eventId) => {
    await copyParticipants(actor, { eventId, fromEventId: congress, ids: [deputy.id] })
    return eventId
  },
  "lib/workflows/event-file/store/import.ts": async (actor, eventId) => {
    const file = await exportEvent(host, congress, { personalData: true, packed: false }, NOW)
    const made = await uploadEvent(actor, file?.bytes ?? Buffer.of(), {}, NOW)
    return made.ok ? made.value.eventId : eventId
  },
  "lib/session/tasks/store/owners.ts": async (actor, eventId) => {
    await inTransaction((tx) => resolveOwner(tx, actor, eventId, `person:${deputy.personId}`))
    return eventId
  },
  "lib/core/people/store/insert.ts": "its callers choose the person, and are listed here",
  "lib/core/guest-list/store/guests.ts": "a guest is always a new record",
  "lib/core/guest-list/store/newcomer.ts": "who registers or walks in is always a new record",
  "lib/core/people/store/speakers.ts": "a speaker whom the list lacks is always a new record",
  "lib/core/people/store/placeholders.ts": "a placeholder is always a new record",
  "lib/core/people/store/bring-back.ts": "an undo brings back only who was on this list",
  "lib/logistics/visits/store/leavers.ts":
    "only a guest of the visit, who is in no directory, goes on the list of the office",
}
const tried = Object.entries(JOINS).filter((row): row is [string, Join] => typeof row[1] !== "string")

const isJoined = async (eventId: string): Promise<boolean> =>
  (await db().participation.count({ where: { eventId, personId: deputy.personId } })) > 0

describe("putting somebody on a list", () => {
  it("is tried in every file that does it", () => {
    const writing = sourcesWith(
      /insertParticipations?\(|participations?\.(create|upsert)|participations: \{ (create|connect)|INSERT INTO "(Participation"|\$\{table)/,
    )
    expect(
      writing.filter((file) => !file.startsWith("lib/cli/")),
      "add a line to JOINS, and find the person with joinablePersons (lib/core/people/queries/joinable.ts)",
    ).toEqual(Object.keys(JOINS).sort())
  })

  it.each(tried)("%s joins nobody for an organiser of another event", async (file, join) => {
    const stranger = await makeUser(`stranger ${file}`, "ORGANISER")
    expect(await isJoined(await join(stranger, await makeEvent({ user: stranger })))).toBe(false)
  })

  it.each(tried)("%s joins nobody for a clerk who sees only the name", async (file, join) => {
    const clerk = await makeUser(`clerk ${file}`, "CLERK")
    await db().eventMember.create({ data: { eventId: congress, userId: clerk.id, areas: ["seating"] } })
    expect(await isJoined(await join(clerk, await makeEvent({ user: clerk, areas: ["people"] })))).toBe(false)
  })

  it.each(tried)(
    "%s joins the person for their organiser, and for an administrator who sees copies too",
    async (_, join) => {
      expect(await isJoined(await join(host, await makeEvent({ user: host })))).toBe(true)
      const id = await join(chief, await makeEvent())
      expect(await isJoined(id)).toBe(true)
      await db().event.delete({ where: { id } })
    },
  )

  it("does not tell a stranger that the person is known, and leaves the details to their organiser", async () => {
    const stranger = await makeUser("curious", "ORGANISER")
    const eventId = await makeEvent({ user: stranger })
    const [{ rows }] = accepted(await previewImport(stranger, { eventId, file: sheet, answers: {} })).tables
    expect(rows.flatMap(({ problems = [] }) => problems.map(({ code }) => code))).not.toContain("details_kept")
    accepted(await importRosterFile(stranger, eventId, sheet.bytes, sheet.name))
    expect(await listedPeople(eventId)).toMatchObject([{ ...DEPUTY, email: "" }])
    accepted(await updateParticipant(host, { eventId: congress, id: deputy.id, patch: { unit: "县人大办" } }))
  })

  it("finds who is on the list already, although an older person has that name and phone", async () => {
    const stranger = await makeUser("twice", "ORGANISER")
    const eventId = await makeEvent({ user: stranger })
    const input = { eventId, ...person(DEPUTY.name, { phone: DEPUTY.phone }) }
    const { id } = accepted(await createParticipant(stranger, input))
    expect(await createParticipant(chief, input)).toMatchObject({ refusal: { code: "already_listed" } })
    const other = accepted(await createParticipant(chief, { eventId, ...person("钱二") }))
    const put = await inTransaction((tx) => putSubstitute(tx, chief, other.id, { ...DEPUTY, post: "" }))
    expect(put).toEqual(accept({ id }))
  })
})

describe("the records of a deputy whom an administrator put on a second list", () => {
  let guest: UserActor
  let forum: string
  let there: string
  const enter = (actor: UserActor, eventId: string, id: string, date: string, more: object = {}) => {
    const record = { date, meeting: `${date} 大会`, category: "session", standing: "absent", reason: "", ...more }
    return enterRecords(actor, enterRecordsInput.parse({ eventId, participationIds: [id], ...record }), NOW)
  }

  beforeAll(async () => {
    guest = await makeUser("guest", "ORGANISER")
    forum = await makeEvent({ user: guest })
    accepted(await copyParticipants(chief, { eventId: forum, fromEventId: congress, ids: [deputy.id] }))
    there = (await db().participation.findFirstOrThrow({ where: { eventId: forum } })).id
    accepted(await enter(host, congress, deputy.id, "2024-01-10", { standing: "leave", reason: "住院手术" }))
    for (const date of ["2025-01-10", "2026-01-10"]) accepted(await enter(guest, forum, there, date))
  })

  it("are read only by those who run the event in which they arose, and the others learn that some are left out", async () => {
    const desk = await absencesFor(guest, forum, NOW)
    expect(JSON.stringify(desk)).not.toContain("住院手术")
    expect(desk?.records.map(({ date }) => date)).toEqual(["2025-01-10", "2026-01-10"])
    expect(desk?.withheld).toEqual([deputy.personId])
    expect(await absencesFor(chief, congress, NOW)).toMatchObject({ records: { length: 3 }, withheld: [] })
  })

  it("propose nothing in the other event, and what was said about them stays where it was said", async () => {
    const { key: proposalKey = "" } = (await absencesFor(guest, forum, NOW))?.proposals[0] ?? {}
    const decision = {
      proposalKey,
      statement: "家属病重",
      outcome: "pending",
      deciders: "",
      decidedOn: "2027-03-01",
    } as const
    accepted(await decideAbsence(guest, { eventId: forum, participationId: there, ...decision }, NOW))
    expect((await absencesFor(guest, forum, NOW))?.decisions).toMatchObject([{ statement: "家属病重" }])
    expect(await absencesFor(host, congress, NOW)).toMatchObject({ proposals: [], decisions: [] })
  })

  it("do not keep the deputy's own organiser from entering the same meeting, which then counts once", async () => {
    accepted(await enter(host, congress, deputy.id, "2025-01-10", { standing: "present" }))
    const { records = [] } = (await absencesFor(chief, congress, NOW)) ?? {}
    expect(records.filter(({ date }) => date === "2025-01-10")).toMatchObject([{ standing: "present" }])
  })

  it("are removed only by those who read them, also after their event was deleted", async () => {
    const { id: recordId } = await db().enteredAttendance.findFirstOrThrow({ where: { date: "2026-01-10" } })
    const remove = () => removeRecord(host, { eventId: congress, recordId })
    expect(await remove()).toMatchObject({ refusal: { code: "no_such_entry" } })
    await db().event.delete({ where: { id: forum } })
    accepted(await remove())
  })
})
