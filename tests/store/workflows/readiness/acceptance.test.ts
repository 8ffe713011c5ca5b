// @module-tag long
import { beforeEach, expect, test, vi } from "vitest"
import { OPERATOR } from "@/lib/cli/account"
import { programmePlan } from "@/lib/cli/conflicts/programme-plan"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { findAll } from "@/lib/core/findings/rules/find"
import { linesByCause } from "@/lib/core/findings/rules/groups"
import type { Finding } from "@/lib/core/findings/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { confirmRostrum } from "@/lib/seating/store/confirm-rostrum"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { CHECKS, type EventSnapshot } from "@/lib/workflows/readiness/rules/registry"
import { cleanEvent } from "@/tests/rules/workflows/readiness/clean-event"
import { freshDatabase } from "@/tests/support/database"
import { foreignFile, testWith } from "@/tests/support/foreign-data"
import { largeEvent } from "@/tests/support/large-event"
import { sampleAboutToBePublished } from "@/tests/support/sample-event"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../publishing/flow"

// What all checks say about whole events. A changed rule shows as a difference: read it, then accept it with -u.

freshDatabase()
beforeEach(() => {
  const stopped = vi.spyOn(clock, "now").mockReturnValue(new Date("2027-01-11T06:00:00Z"))
  return () => stopped.mockRestore()
})

const report = (lines: readonly string[]) =>
  [...groupedBy(lines, (line) => line)]
    .map(([line, same]) => `${line} ×${same.length}\n`)
    .sort()
    .join("")
const kindOf = ({ code, severity }: Finding) => `${code} ${severity}`
const findingsIn = async (eventId: string) =>
  (await findingStream(((await eventFor(OPERATOR, eventId)) as EventAccess).event)).findings

test("the sample on its eve, and its rostrum on the morning of the opening", async () => {
  const { eventId, organiser } = await sampleAboutToBePublished()
  const findings = await findingsIn(eventId)
  await expect(report(findings.map((one) => `${kindOf(one)} ${one.about ?? "—"}`))).toMatchFileSnapshot(
    "said/sample.txt",
  )

  const eve = clock.now()
  vi.mocked(clock.now).mockReturnValue(new Date("2027-01-13T07:00+08:00"))
  const unconfirmed = async () =>
    (await findingsIn(eventId))
      .filter(({ code }) => code === "rostrum_unconfirmed")
      .flatMap(({ meetingIds }) => meetingIds)
  const [meetingId = ""] = await unconfirmed()
  const seated = await db().participation.findMany({ where: { seats: { some: { plan: { meetingId } } } } })
  const input = { eventId, meetingId, participationIds: seated.map(({ id }) => id) }
  accepted(await confirmRostrum(organiser, input, eve))
  expect(await unconfirmed()).toEqual([meetingId])
  accepted(await confirmRostrum(organiser, input, clock.now()))
  expect(await unconfirmed()).toEqual([])
})

test("a generated congress", async () => {
  const { eventId } = await largeEvent(await makeUser("large", "ORGANISER"), {
    people: 600,
    delegations: 12,
    meetings: 40,
    tag: "乙",
  })
  await expect(report((await findingsIn(eventId)).map(kindOf))).toMatchFileSnapshot("said/generated.txt")
})

testWith(["schedules/fosdem-2024.xml"], "FOSDEM 2024", async () => {
  const { plan } = programmePlan("fosdem.xml", foreignFile("schedules/fosdem-2024.xml"), {
    rooms: null,
    roster: null,
    zone: "Europe/Brussels",
    kindNames: {},
  })
  const clean = cleanEvent()
  const event = { ...clean.event, startsOn: "2024-02-03", endsOn: "2024-02-04", zone: "Europe/Brussels" }
  const snapshot = {
    ...clean,
    event,
    plan,
    texts: [],
    work: [],
    tasks: [],
    stages: [],
    notices: { ...clean.notices, firstSentAt: 0 },
    now: Date.parse("2024-02-02") / 60_000,
  }
  const findings = findAll<EventSnapshot>(CHECKS, snapshot, {})
  await expect(report(findings.map(kindOf))).toMatchFileSnapshot("said/fosdem.txt")
  expect(linesByCause(findings).filter(({ finding }) => finding.code === "people_unknown")).toHaveLength(1)
})
