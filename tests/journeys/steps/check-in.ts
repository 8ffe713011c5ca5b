import { randomUUID } from "node:crypto"
import type { Page } from "playwright-core"
import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { checkInCode } from "@/lib/day/attendance/rules/codes"
import { closeDb } from "@/lib/platform/db"
import { product } from "@/tests/support/product"
import { rows, sample } from "./database"

/** Half an hour before the sample's opening. */
export const BEFORE_OPENING = "2027-01-13T00:00:00Z"

/** The sample's opening, and ordinary deputies of it who have a name of their own and are not on leave, each with their code. */
export async function sampleOpening() {
  const eventId = await sample.eventId()
  const meetingId = await sample.meetingId(eventId, "4")
  const everybody = await rows<{ id: string }>(`select id from "Participation" where "eventId" = $1`, [eventId])
  process.env.DATABASE_URL = product().databaseUrl
  await linkTokensFor(
    { kind: "system", name: "test" },
    eventId,
    everybody.map(({ id }) => id),
  ).finally(closeDb)
  const found = await rows<{ id: string; name: string; phone: string; tokenHash: string }>(`
    select p.id, q.name, q.phone, l."tokenHash" from "Participation" p join "Person" q on q.id = p."personId"
    join "PersonalLink" l on l."participationId" = p.id
    where p.category = 'DEPUTY' and p.duty = '' and p."presidiumDuty" = '' and char_length(q.name) = 3
      and not exists (select from "Presence" where "participationId" = p.id and answer <> 'ATTEND')
      and not exists (select from "Person" where name like '%' || q.name || '%' and id <> q.id) order by md5(q.name)`)
  const deputy = (place: number) => {
    const { tokenHash, ...one } = found[place] as (typeof found)[number]
    return { ...one, code: checkInCode(tokenHash) }
  }
  return {
    eventId,
    meetingId,
    deputy,
    base: `/events/${eventId}/attendance`,
    register: `/events/${eventId}/attendance/${meetingId}`,
  }
}

/** A pairing code for the opening, without the office's page. */
export async function pairingCode(door: string): Promise<string> {
  const { eventId, meetingId } = await sampleOpening()
  const code = randomUUID().slice(0, 8).toUpperCase()
  await rows(
    `insert into "DoorDevice" (id, "eventId", name, door, "meetingIds", "pairingHash", "createdAt") values ($1, $2, $3, $3, $4, $5, $6)`,
    [code, eventId, door, [meetingId], linkTokenHash(code), BEFORE_OPENING],
  )
  return code
}

/** Types like a hand scanner: all keys at once, and then what it is set to end with. */
export const scanWithGun = (page: Page, text: string, suffix: readonly string[] = ["Enter"]) =>
  Promise.all([...text, ...suffix].map((key) => page.keyboard.down(key)))
export const doorSays = (page: Page, text: RegExp) => page.locator("output").filter({ hasText: text }).waitFor()
