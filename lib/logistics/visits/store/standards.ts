import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { maySetQuotas } from "@/lib/logistics/costs/policy"
import { inTransaction } from "@/lib/platform/db"
import { MOST_STANDARDS, type ReceptionStandard } from "../schema"
import type { standardInput, standardKey } from "../schema/inputs"

const audited = ({ breakfastFen, lunchFen, dinnerFen, fewerHosts }: ReceptionStandard) => ({
  mealStandards: [breakfastFen, lunchFen, dinnerFen].map((fen) => fen / 100).join(" / "),
  fewerHosts,
})
const subjectOf = (validFrom: string) => ({ kind: "reception_standard", id: validFrom, title: validFrom })

/** Enters the office's standard from a day on, in the place of one with the same day. */
export const saveStandard = (actor: UserActor, input: z.output<typeof standardInput>): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!maySetQuotas(actor)) return refuse({ code: "not_allowed" })
    const { validFrom, breakfast, lunch, dinner, fewerHosts } = input
    const before = await tx.receptionStandard.findUnique({ where: { validFrom } })
    if (!before && (await tx.receptionStandard.count()) >= MOST_STANDARDS)
      return refuse({ code: "too_many_records", most: MOST_STANDARDS })
    const data = { validFrom, breakfastFen: breakfast, lunchFen: lunch, dinnerFen: dinner, fewerHosts }
    await tx.receptionStandard.upsert({ where: { validFrom }, create: data, update: data })
    await writeAudit(tx, actor, {
      action: before ? "reception_standard.update" : "reception_standard.create",
      subject: subjectOf(validFrom),
      before: before && audited(before),
      after: audited(data),
    })
    return accept(null)
  })

export const removeStandard = (actor: UserActor, { validFrom }: z.output<typeof standardKey>): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!maySetQuotas(actor)) return refuse({ code: "not_allowed" })
    const before = await tx.receptionStandard.findUnique({ where: { validFrom } })
    if (!before || (await tx.receptionStandard.deleteMany({ where: { validFrom } })).count === 0)
      return refuse({ code: "changed_meanwhile" })
    await writeAudit(tx, actor, {
      action: "reception_standard.delete",
      subject: subjectOf(validFrom),
      before: audited(before),
    })
    return accept(null)
  })
