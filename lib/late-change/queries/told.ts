import type { Tx } from "@/lib/platform/db"
import { mailIsSetUp } from "@/lib/platform/mail"
import { several } from "../rules/several"
import type { ChangeLines, Named } from "../schema/lines"

/** How these people will hear of a change. */
export async function toldLine(people: readonly Named[], tx: Tx): Promise<ChangeLines["told"]> {
  const where = { id: { in: people.map(({ id }) => id) }, person: { email: { not: "" } } }
  return { ...several(people), mailed: mailIsSetUp() ? await tx.participation.count({ where }) : 0 }
}
