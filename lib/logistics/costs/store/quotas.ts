import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { maySetQuotas } from "../policy"
import { dailyFen } from "../rules/quotas"
import { MOST_QUOTAS, type Quota } from "../schema"
import type { quotaInput, quotaKey } from "../schema/inputs"

const audited = (quota: Quota) => ({
  meetingClass: quota.meetingClass,
  startsOn: quota.validFrom,
  costYuan: dailyFen(quota) / 100,
})

/** Enters the quota of a class from a day on, in the place of one with the same day. What is signed keeps its own. */
export const saveQuota = (actor: UserActor, input: z.output<typeof quotaInput>): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!maySetQuotas(actor)) return refuse({ code: "not_allowed" })
    const { meetingClass, validFrom, lodging, meals, other, mostPeople, mostDays } = input
    const where = { meetingClass_validFrom: { meetingClass, validFrom } }
    const before = await tx.costQuota.findUnique({ where })
    if (!before && (await tx.costQuota.count()) >= MOST_QUOTAS)
      return refuse({ code: "too_many_records", most: MOST_QUOTAS })
    const data = {
      meetingClass,
      validFrom,
      lodgingFen: lodging,
      mealsFen: meals,
      otherFen: other,
      mostPeople,
      mostDays,
    }
    const { id } = await tx.costQuota.upsert({ where, create: data, update: data })
    await writeAudit(tx, actor, {
      action: before ? "cost_quota.update" : "cost_quota.create",
      subject: { kind: "cost_quota", id, title: validFrom },
      before: before && audited(before),
      after: audited(data),
    })
    return accept(null)
  })

export const removeQuota = (actor: UserActor, key: z.output<typeof quotaKey>): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!maySetQuotas(actor)) return refuse({ code: "not_allowed" })
    const quota = await tx.costQuota.findFirst({ where: key })
    if (!quota || (await tx.costQuota.deleteMany({ where: key })).count === 0)
      return refuse({ code: "changed_meanwhile" })
    const subject = { kind: "cost_quota", id: quota.id, title: quota.validFrom }
    await writeAudit(tx, actor, { action: "cost_quota.delete", subject, before: audited(quota) })
    return accept(null)
  })
