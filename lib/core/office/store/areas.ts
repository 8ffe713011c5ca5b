import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { mayEditOffice } from "../policy"
import type { AreasInput } from "../schema"
import { AREA_NEEDS, isAreaAvailable, OPTIONAL_AREAS } from "../schema/areas"
import { lockOfficeSettings, storeOfficeSettings } from "./settings"

/** Switches these areas on and all others off. No data is touched. Refusals: not_allowed, area_needed. */
export const chooseAreas = (actor: Actor, { on }: AreasInput): Promise<Outcome<null>> =>
  inTransaction(async (tx): Promise<Outcome<null>> => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    if (on.some((area) => !on.includes(AREA_NEEDS[area] ?? area))) return refuse({ code: "area_needed" })
    const before = await lockOfficeSettings(tx)
    const areasOff = OPTIONAL_AREAS.filter((area) => !on.includes(area) || !isAreaAvailable(area, before))
    await storeOfficeSettings(tx, { ...before, areasOff, asksForAreas: false })
    await writeAudit(tx, actor, {
      action: "office.update",
      subject: { kind: "office", id: "office", title: before.name },
      before: { areasOff: before.areasOff },
      after: { areasOff },
    })
    return accept(null)
  })
