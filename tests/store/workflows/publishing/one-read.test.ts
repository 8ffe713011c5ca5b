import { expect, test } from "vitest"
import { applyMoves } from "@/lib/seating/store/move"
import { publishVersion } from "@/lib/workflows/publishing/store/publish"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { readsOf, statementsOf } from "@/tests/support/statements"
import { checked, NOW } from "./flow"
import { smallSession } from "./session"

freshDatabase()

/** Meetings with their times; the title of one whose hall is shared is no reading of the plan. */
const plansRead = (statements: readonly string[]): number => readsOf("Meeting", statements, "startsAt")

test("a publication reads meetings and people once to freeze and once to check them, and people for their notices and their links", async () => {
  const session = await smallSession()
  const frozen = await statementsOf(async () =>
    expect(await proposeVersion(session.organiser, session.eventId, "", NOW)).toMatchObject({ ok: true }),
  )
  // The checks read their rows in one statement beside these.
  expect(frozen.filter((text) => text.includes("'Participation' AS name"))).toHaveLength(1)
  // People are asked for once more only when another event meets at that time, or there is a duty roster.
  expect([plansRead(frozen), readsOf("Participation", frozen)]).toEqual([1, 1])
  const versionId = await checked(session)
  const sent = await statementsOf(async () =>
    expect(await publishVersion(session.organiser, versionId, NOW)).toMatchObject({ ok: true }),
  )
  expect(plansRead(sent)).toBe(0)
  // The third returns only the languages that people chose, which their new links inherit, and the fourth only placeholders.
  expect(readsOf("Participation", sent)).toBeLessThanOrEqual(4)
})

test("a seat that is given reads its meeting, who gets it and who has it: nobody else", async () => {
  const { organiser, eventId, planId, people } = await smallSession("座")
  const participationId = people.王伟 ?? ""
  const move = (from: string, to: string) =>
    applyMoves(organiser, { eventId, planId, moves: [{ participationId, from, to, reason: null }] })
  const sent = await statementsOf(async () => expect(await move("0/0/1", "0/0/4")).toMatchObject({ ok: true }))
  expect([plansRead(sent), readsOf("Participation", sent)]).toEqual([1, 1])
  expect(await move("0/0/4", "0/0/2")).toMatchObject({ refusal: { code: "seat_taken", by: "张三" } })
})
