import { beforeEach, describe, expect, it } from "vitest"
import { verifyAudit } from "@/lib/core/audit/queries/verify"
import { writeAudit } from "@/lib/core/audit/store"
import { sealAudit } from "@/lib/core/audit/store/seal"
import { db } from "@/lib/platform/db"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { planFormat } from "@/lib/session/itineraries/schema/plan"
import { heldAbout } from "@/lib/workflows/privacy/queries/held"
import { wholePersonFor } from "@/lib/workflows/privacy/queries/person"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { emptyTables, freshDatabase } from "@/tests/support/database"
import { accepted, codeOf, NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"
import { tablesWith } from "./traces"

freshDatabase()

let session: SmallSession
let count = 0
beforeEach(async () => {
  await emptyTables("Person", "Event", "AuditEntry", "AuditSeal", "OutboxMessage", "Venue")
  session = await smallSession(`erase${count++}`)
})

const ask = (name: string) => ({ eventId: session.eventId, participationId: session.people[name] ?? "" })

describe("a person who is erased", () => {
  it("is nowhere in the database any more, after everything the product does with people", async () => {
    await published(session)
    const when = { now: NOW, locale: "zh-CN" } as const
    for (const kind of ["name-cards", "sign-in", "slips"])
      accepted(
        await printDocument(
          session.organiser,
          session.eventId,
          documentInput.parse({ kind, meeting: session.opening }),
          when,
        ),
      )
    await db().meeting.update({ where: { id: session.opening }, data: { chairText: "主持：李龚" } })
    await published(session)
    await writeAudit(db(), session.organiser, {
      eventId: session.eventId,
      action: "people.import",
      subject: { kind: "event", id: session.eventId, title: "名单.xlsx" },
      after: { names: ["李龚", "王伟"] },
    })
    while ((await sealAudit(() => NOW, 5)) === 0);
    expect(await tablesWith("李龚")).toEqual(
      expect.arrayContaining(["Person", "PlanVersion", "PrintRecord", "AuditEntry"]),
    )

    const { pseudonym, copies } = accepted(await erasePerson(session.organiser, ask("李龚")))
    expect(pseudonym).toMatch(/^已删除人员 \d+$/)
    expect(copies.map(({ action, people }) => [action, people])).toEqual([
      ["document.print", 5],
      ["document.print", 4],
      ["document.print", 4],
    ])
    expect(await tablesWith("李龚")).toEqual([])
    expect(await tablesWith("ligong@example.cn")).toEqual([])
    expect(await verifyAudit()).toMatchObject({ faults: 0, first: null })
  })

  it("has a pseudonym in published versions, which stay readable and printable", async () => {
    await published(session)
    const { pseudonym } = accepted(await erasePerson(session.organiser, ask("李龚")))
    const version = await db().planVersion.findFirstOrThrow({ where: { eventId: session.eventId } })
    const names = planFormat.open(version.snapshot).people.map(({ name }) => name)
    expect(names).toHaveLength(5)
    expect(names).toContain(pseudonym)
    const ask1 = documentInput.parse({ kind: "seat-chart", meeting: session.opening })
    accepted(await printDocument(session.organiser, session.eventId, ask1, { now: NOW, locale: "zh-CN" }))
    expect(await db().auditEntry.findFirst({ where: { action: "person.erase" } })).toMatchObject({
      subjectTitle: pseudonym,
      actorId: session.organiser.id,
    })
  })

  it("does not take others of the same name along", async () => {
    await db().person.updateMany({ where: { name: "王伟" }, data: { name: "李龚" } })
    await published(session)
    const { pseudonym } = accepted(await erasePerson(session.organiser, ask("李龚")))
    const version = await db().planVersion.findFirstOrThrow({ where: { eventId: session.eventId } })
    const names = planFormat.open(version.snapshot).people.map(({ name }) => name)
    expect(names.sort()).toEqual(["周海燕", "张三", "李龚", "赵四", pseudonym].sort())
  })

  it("is erased only by somebody who runs each event with them", async () => {
    expect(codeOf(await erasePerson(session.clerk, ask("李龚")))).toBe("not_allowed")
    expect(codeOf(await erasePerson(session.outsider, ask("李龚")))).toBe("no_such_person")
    const other = await smallSession(`other${count++}`)
    const { personId } = await db().participation.findUniqueOrThrow({ where: { id: session.people.李龚 } })
    await db().participation.create({ data: { eventId: other.eventId, personId, category: "DEPUTY" } })
    expect(codeOf(await erasePerson(session.organiser, ask("李龚")))).toBe("details_elsewhere")
    accepted(await erasePerson({ ...session.organiser, role: "ADMINISTRATOR" }, ask("李龚")))
    expect(await db().person.count({ where: { id: personId } })).toBe(0)
  })

  it("is erased once, however many ask at once", async () => {
    const all = await Promise.all([1, 2, 3].map(() => erasePerson(session.organiser, ask("李龚"))))
    expect(all.filter(({ ok }) => ok)).toHaveLength(1)
    expect(all.flatMap((one) => (one.ok ? [] : one.refusal.code))).toEqual(["no_such_person", "no_such_person"])
  })
})

it("a copy of what is kept names details, schedule, and who took a file with the person in it", async () => {
  await published(session)
  const when = { now: NOW, locale: "zh-CN" } as const
  accepted(await printDocument(session.organiser, session.eventId, documentInput.parse({ kind: "slips" }), when))
  const person = accepted(await wholePersonFor(session.organiser, ask("李龚")))
  const lines = (await heldAbout(person, "zh-CN", ({ title }) => title)).map((line) => line.join(" "))
  for (const line of [
    /^基本信息 姓名 李龚$/,
    /^基本信息 邮箱 ligong@example\.cn$/,
    /^参加的活动 县人大二次会议 饮食 清真$/,
    /^已发布的日程 2027-01-13 08:30 第一次全体会议，.*主席台/,
    /^通知和回执 /,
    /^提供记录 .* organiser/,
  ])
    expect(lines).toContainEqual(expect.stringMatching(line))
})
