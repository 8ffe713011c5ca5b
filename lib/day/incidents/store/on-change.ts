import type { OnChange } from "@/lib/core/contracts/change"
import { passingRoles } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept } from "@/lib/kernel/outcome"
import { type Post, postOfKey, postsHeld, postsPassed } from "@/lib/session/tasks/store/posts"
import { incidentFactsOf } from "../queries"
import { contingencyFields } from "../schema"
import { writeVersion } from "./plans"

const say = wordsOf("incidents")

/** A contingency plan holds for the whole event. With another owner or backup it gets its next version. */
const plans = passingRoles({
  title: () => say((t) => t("onChange.title")),
  page: "incidents",
  holders: async ({ event }, tx) =>
    (await tx.contingencyPlan.findMany({ where: { eventId: event.id } })).flatMap((plan) => [
      plan.ownerId,
      plan.backupId,
    ]),
  held: async (absence, { event }, tx) =>
    (await incidentFactsOf(event.id, tx)).plans.flatMap((plan) => {
      const name = (post: Post) => say((t) => t("onChange.role", { title: plan.title, post }))
      return postsHeld(absence, plan, { when: null, name })
    }),
  async pass({ tx, actor, event, now }, passing) {
    const before = (await incidentFactsOf(event.id, tx)).plans.find(({ id }) => id === postOfKey(passing.key).id)
    const after = before && postsPassed(before, passing)
    if (!after) return accept(false)
    const when = { now, locale: officeLocale() }
    const written = await writeVersion(tx, actor, event.id, contingencyFields.parse(after), when, before)
    return written.ok ? accept(true) : written
  },
})

export const onChange = { plans } satisfies OnChange
