import { beforeAll, expect, test } from "vitest"
import { TOKEN_AREAS } from "@/lib/integration/tokens/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { OPERATIONS, operationsAt } from "@/lib/workflows/api/store/operations"
import type { Json } from "@/tests/support/api/breaches"
import { call, DESCRIPTION, outcomeOf, tokenOf } from "@/tests/support/api/client"
import { requestsFrom } from "@/tests/support/api/generate"
import { makeOffice, STORY } from "@/tests/support/api/story"
import { freshDatabase } from "@/tests/support/database"
import { rounds } from "@/tests/support/rounds"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let administrator: UserActor
const ids: Record<string, string> = {}
beforeAll(async () => {
  administrator = await makeUser("admin", "ADMINISTRATOR")
  Object.assign(ids, await makeOffice())
})

const filled = (text: string): string => text.replace(/\{(\w+)\}/g, (_, name) => ids[name] ?? name)
const operationOf = (line: string) => {
  const [method, address = ""] = line.split(/[ ?]/)
  return operationsAt(address).operations.find((operation) => operation.method === method)
}
const newestAudit = async (): Promise<bigint> => (await db().auditEntry.aggregate({ _max: { id: true } }))._max.id ?? 0n

test("the story has every operation", () => {
  const tried = STORY.map(({ line }) => operationOf(line))
  expect(OPERATIONS.filter((operation) => !tried.includes(operation)).map(({ name }) => name)).toEqual([])
})

test("every operation asks the token and the account, and is recorded as the page records it", async () => {
  const token = await tokenOf(administrator)
  const reader = await tokenOf(administrator, {})
  const door = await tokenOf(await makeUser("door", "DOOR"))
  const otherOrganiser = await tokenOf(await makeUser("other", "ORGANISER"))
  const allBut = new Map<string | null, string>()
  for (const area of TOKEN_AREAS)
    allBut.set(
      area,
      await tokenOf(administrator, { writes: true, areas: TOKEN_AREAS.filter((other) => other !== area) }),
    )

  for (const step of STORY) {
    await step.prepare?.(ids)
    const line = filled(step.line)
    const body = step.body && filled(JSON.stringify(step.body))
    const { area, method, path } = operationOf(line) ?? expect.unreachable(line)
    const by = async (secret: string): Promise<string> => outcomeOf(await call(secret, line, body))
    const before = await newestAudit()

    expect(await by(""), line).toBe("401 token_missing")
    if (area) expect(await by(allBut.get(area) ?? ""), line).toBe("403 token_lacks_area")
    if (method !== "GET") expect(await by(reader), line).toBe("403 token_reads_only")
    // Door staff without an event see rooms and bookings, as on the pages, and nothing else.
    const atDoor = await call(door, line, body)
    if (method === "GET" && (area === "rooms" || area === null)) expect(atDoor.status, line).toBe(200)
    else expect(atDoor.body.data?.length === 0 ? "empty" : outcomeOf(atDoor), line).toMatch(/^(empty|40[34] )/)
    if (
      path.includes("{id}") &&
      ["directory", "meetings", "attendance", "tasks"].includes(area ?? "") &&
      !path.startsWith("/units")
    )
      expect(await by(otherOrganiser), line).toMatch(/^404 /)
    expect(await newestAudit(), line).toBe(before)

    const done = await call(token, line, body)
    expect(outcomeOf(done), line).toMatch(/^20\d$/)
    if (step.answer) expect.soft(done.body, line).toMatchObject(step.answer)
    Object.assign(ids, step.keep?.(done.body))
    const written = await db().auditEntry.findMany({ where: { id: { gt: before }, actorId: administrator.id } })
    expect
      .soft(
        written.map(({ action }) => action),
        line,
      )
      .toEqual(method === "GET" ? [] : expect.arrayContaining([step.audit]))
  }
  expect(await db().noticeRecipient.count({ where: { participation: { personId: ids.wang } } })).toBe(1)
})

test("every list tells of the changes that the story made", async () => {
  const token = await tokenOf(administrator)
  const lists = OPERATIONS.filter(({ query }) => "changedSince" in query.shape)
  expect(lists.length).toBeGreaterThan(12)
  for (const { path } of lists) {
    const all = (await call(token, `GET ${path}`)).body
    expect(all.data.length, path).toBeGreaterThan(0)
    expect((await call(token, `GET ${path}?changedSince=2020-01-01T00:00:00Z`)).body.data, path).toEqual(all.data)
    expect((await call(token, `GET ${path}?changedSince=2999-01-01T00:00:00Z`)).body.data, path).toEqual([])
  }
})

test(
  "requests generated from the description, valid and invalid, never get a 500",
  async () => {
    const statuses = new Set<number>()
    // The seed decides the values, and the ids are those of the story.
    const requestFor = requestsFrom(1, ids)
    const operations = Object.entries<Json>(DESCRIPTION.paths)
      .flatMap(([path, methods]) =>
        Object.keys(methods).map((method) => ({ path, method, operation: methods[method] })),
      )
      .sort((a, b) => Number(a.method === "delete") - Number(b.method === "delete"))
    for (const { path, method, operation } of operations) {
      await db().apiToken.deleteMany()
      const token = await tokenOf(administrator, { writes: true, privateFields: true })
      for (let turn = 0; turn < rounds(operation.requestBody ? 20 : 6, 300); turn += 1) {
        const { line, body } = requestFor(method, path, operation, turn % 2 === 0)
        const { status } = await call(token, line, body)
        expect.soft(status, `${line} ${body}`.slice(0, 600)).toBeLessThan(500)
        statuses.add(status)
      }
    }
    expect([...statuses]).toEqual(expect.arrayContaining([200, 201, 400, 404, 409, 422]))
  },
  rounds(300_000, 900_000),
)
