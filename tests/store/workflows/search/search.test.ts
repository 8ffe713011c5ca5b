import { beforeAll, describe, expect, it } from "vitest"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { searchFor } from "@/lib/workflows/search/queries/search"
import { freshDatabase } from "@/tests/support/database"
import { type SmallSession, smallSession } from "../publishing/session"

freshDatabase()

let session: SmallSession
beforeAll(async () => {
  session = await smallSession()
})
const found = async (query: string, actor: UserActor = session.organiser) =>
  (await searchFor(actor, session.eventId, query)).map(
    ({ kind, text }) => `${kind} ${kind === "seat" ? text.split(" ").at(-1) : text}`,
  )

describe("the search from everywhere", () => {
  it.each([
    ["李龚", ["person 李龚"]],
    ["lg", ["person 李龚"]],
    ["大礼堂", ["room 大礼堂"]],
    ["第一次", ["meeting 第一次全体会议"]],
    ["1排2座", ["seat 空座", "seat 王伟"]],
    ["池座1排2座", ["seat 王伟"]],
    ["主席台1-3", ["seat 李龚"]],
    ["县人大", []],
    ["", []],
  ])("%j finds %j", async (query, hits) => expect(await found(query)).toEqual(hits))

  it("finds nothing of an event that is not the actor's, but the office's rooms", async () => {
    expect(await found("李龚", session.outsider)).toEqual([])
    expect(await found("1排2座", session.outsider)).toEqual([])
    expect(await found("大礼堂", session.outsider)).toEqual(["room 大礼堂"])
  })

  it("knows a person who was added a moment ago", async () => {
    expect(await found("钱多多")).toEqual([])
    const person = await db().person.create({ data: { name: "钱多多" } })
    await db().participation.create({ data: { eventId: session.eventId, personId: person.id, category: "DEPUTY" } })
    await db().event.update({ where: { id: session.eventId }, data: { draftRevision: { increment: 1 } } })
    expect(await found("qdd")).toEqual(["person 钱多多"])
  })
})
