import { setTimeout as pause } from "node:timers/promises"
import { outboxPump } from "@/lib/core/notices/store/pump"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { switchOn } from "@/tests/store/core/channels/sending"
import { largeEvent, publishUnchecked, uncheckedVersion } from "@/tests/support/large-event"
import { tellEverybody } from "@/tests/support/untold"
import { startVendors } from "@/tests/support/vendors"
import type { BenchLine } from "./line"
import { prepared } from "./prepared"

const PEOPLE = 500
/** Milliseconds: what each answer of a provider takes, between two turns of the server's pump, and until the bench gives up. */
const LATENCY = 100
const PUMP = 3000
const LONGEST = 120_000

/**
 * From the publishing of an urgent change until the last of 500 has it, through each messenger. Nobody has been looked up before.
 * The test server refuses calls beyond the provider's rates.
 */
export async function bench(): Promise<BenchLine[]> {
  const { made } = await prepared(async (actor) => {
    const { eventId, plenaries } = await largeEvent(actor, { people: PEOPLE, delegations: 10, meetings: 12 })
    await db().$executeRaw`
      UPDATE "Person" SET phone = (13800000000 + place)::text FROM (SELECT id, row_number() OVER () AS place FROM "Person") listed
      WHERE listed.id = "Person".id`
    await publishUnchecked(actor, eventId, clock.now())
    await tellEverybody(clock.now())
    const lines: BenchLine[] = []
    for (const name of ["wecom", "dingtalk", "feishu"] as const) {
      const vendors = await startVendors({ latency: LATENCY })
      await db().outboxMessage.deleteMany()
      await db().channel.deleteMany()
      await switchOn(vendors.settingsOf(name))
      await db()
        .$executeRaw`UPDATE "Meeting" SET "startsAt" = "startsAt" + interval '5 minutes' WHERE id = ${plenaries[0]}`
      const { id, event } = await uncheckedVersion(actor, eventId)
      await db().planVersion.update({ where: { id }, data: { urgent: true } })
      const began = performance.now()
      await db().$transaction((tx) => publish(tx, actor, event, id, clock.now(), null), { timeout: LONGEST })
      const send = outboxPump()
      const pump = setInterval(() => rewordOutbox(clock.now()).finally(send), PUMP)
      while (vendors.received.length < PEOPLE && performance.now() - began < LONGEST) await pause(100)
      const seconds = (performance.now() - began) / 1000
      clearInterval(pump)
      await pause(PUMP)
      vendors.stop()
      const reached = new Set(vendors.received.map(({ to }) => to)).size
      if (reached !== PEOPLE) throw new Error(`${name} has reached ${reached}`)
      lines.push({
        name: `Urgent change to 500 by ${name}`,
        value: seconds,
        unit: "s",
        limit: 60,
        byClock: true,
        note: `${LATENCY} ms for each answer; ${vendors.tooFast} calls beyond the provider's rate`,
      })
    }
    return lines
  })
  return made
}
