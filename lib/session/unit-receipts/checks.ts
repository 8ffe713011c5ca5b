import { detailChecks, hitForAll } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { NoticeFacts } from "@/lib/core/notices/checks"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { unitsOfPerson } from "./rules/replies"
import type { UnitMember } from "./schema"
/** `members`: those of whom a unit has said something. `callsDue`: titles of notices whose silent recipients are to be telephoned now. */
export type UnitFacts = {
  readonly withLiaison: readonly string[]
  readonly members: readonly UnitMember[]
  readonly callsDue: readonly string[]
}
type Part = PlanPart & { readonly units: UnitFacts; readonly notices: NoticeFacts }

const place = { area: "notice", mendedAt: "units", severity: "warning" } as const
const membersWhere =
  (wrong: (member: UnitMember) => boolean) =>
  ({ units }: Part) =>
    hitForAll(units.members.filter(wrong).map(({ name }) => name))

export const unitChecks = detailChecks<Part>("units", ["plan", "units", "notices"], {
  unit_without_liaison: {
    ...place,
    find({ plan, units: { withLiaison } }) {
      // An event that names no liaison at all asks people one by one.
      const uncoveredUnits =
        withLiaison.length === 0
          ? []
          : stillListed(plan.participants)
              .map(unitsOfPerson)
              .filter((own) => own.every((unit) => !withLiaison.includes(unit)))
      return hitForAll([...new Set(uncoveredUnits.flatMap((own) => own[0] ?? []))])
    },
  },
  unit_reply_short: {
    ...place,
    find({ plan, units, notices }) {
      const replied = new Set(
        units.members.flatMap((member) => member.units.filter((unit) => units.withLiaison.includes(unit))),
      )
      const silent = replied.size === 0 ? [] : notices.unanswered.flatMap((id) => listedAs(plan.participants, id) ?? [])
      return hitForAll([...new Set(silent.flatMap(unitsOfPerson))].filter((unit) => replied.has(unit)))
    },
  },
  answers_disagree: {
    ...place,
    severity: "blocksGate",
    find: membersWhere(({ disputed }) => disputed),
  },
  reply_not_adopted: {
    ...place,
    find: membersWhere(({ reply }) => reply?.adopted === false),
  },
  calls_due: {
    ...place,
    severity: "blocksGate",
    mendedAt: "calls",
    find: ({ units }) => hitForAll(units.callsDue),
  },
})
