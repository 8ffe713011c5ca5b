import { detailChecks, type NowPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { type OwnersPart, ownerNameIn } from "@/lib/session/tasks/rules/owner-name"
import { isLive, listConflicts, openPlaces } from "./rules/conflicts"
import type { RotaFacts } from "./schema"

type Part = PlanPart & NowPart & OwnersPart & { readonly rota: RotaFacts }

export const shiftChecks = detailChecks<Part>("shifts", ["plan", "now", "rota"], {
  shift_conflict: {
    mendedAt: "shifts",
    severity: "blocksGate",
    find: (part) =>
      listConflicts(part.rota, part.now).map(({ shift, holderId, cause }) => ({
        values: {
          name: ownerNameIn(part, holderId),
          post: shift.post,
          from: { dayAndTime: shift.from },
          why: cause.kind,
        },
      })),
  },
  shift_open: {
    mendedAt: "shifts",
    severity: "warning",
    find: ({ rota, now }) => {
      const count = rota.shifts.filter((shift) => isLive(shift, now)).reduce((sum, shift) => sum + openPlaces(shift), 0)
      return count > 0 ? [{ values: { count } }] : []
    },
  },
})
