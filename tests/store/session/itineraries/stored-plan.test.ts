import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { revisionsOf } from "@/lib/session/itineraries/rules/revisions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

async function publishedSession(name: string): Promise<() => Promise<PlanSnapshot>> {
  const session = await smallSession(name)
  await published(session)
  return async () => {
    const version = await latestPublished(db(), session.eventId)
    if (!version) throw new Error("not published")
    return version.snapshot
  }
}

test("a plan is read once, and again when any process has rewritten it", async () => {
  const read = await publishedSession("kept")
  const plan = await read()
  expect(await read()).toBe(plan)
  await db().$executeRaw`
    UPDATE "PlanVersion" SET snapshot = replace(snapshot::text, '张三', '某某')::jsonb WHERE "eventId" = ${plan.event.id}`
  expect((await read()).people.map(({ name }) => name)).toContain("某某")
})

/** The value with its `nth` part changed: a text or flag altered, or an entry of a list left out. */
function altered<T>(whole: T, nth: number): { value: T; parts: number } {
  let parts = 0
  const hit = (): boolean => parts++ === nth
  const value: T = JSON.parse(JSON.stringify(whole), (_, part: unknown) => {
    if (Array.isArray(part)) return part.filter(() => !hit())
    if (typeof part === "string" && hit()) return `${part}x`
    return typeof part === "boolean" && hit() ? !part : part
  })
  return { value, parts }
}

test("whatever part of a plan changes, whoever is not counted as touched keeps their lines", async () => {
  const first = await (await publishedSession("touched"))()
  const away = [{ participationId: first.people[0]?.id ?? "", standing: "onLeave" as const, substituteId: null }]
  const plan = { ...first, meetings: first.meetings.map((meeting) => ({ ...meeting, away })) }
  const lines = itinerariesOf(plan)
  const { parts } = altered(plan, -1)
  const counts = new Set<number>()
  for (let nth = 0; nth < parts; nth++) {
    const { value: other } = altered(plan, nth)
    const revisions = revisionsOf(plan, other)
    const touched = new Set(revisions.keys())
    expect(new Set(revisionsOf(other, plan).keys())).toEqual(touched)
    const others = itinerariesOf(other)
    for (const [id, { was, is }] of revisions) {
      const revised = new Set([...(was ?? []), ...(is ?? [])].map(({ meetingId }) => meetingId))
      const rest = (all: typeof lines) => (all.get(id) ?? []).filter(({ meetingId }) => !revised.has(meetingId))
      expect(rest(others)).toEqual(rest(lines))
    }
    const untouched = (all: typeof lines) => [...all].filter(([id]) => !touched.has(id))
    expect(untouched(itinerariesOf(other))).toEqual(untouched(lines))
    counts.add(touched.size)
  }
  expect([...counts]).toEqual(expect.arrayContaining([0, 1]))
})
