import { installation as cars } from "@/lib/cars/cars/queries/installation"
import type { Installation } from "@/lib/core/contracts/facts"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { installation as notices } from "@/lib/core/notices/queries/installation"
import { installation as presence } from "@/lib/core/presence/queries/presence"
import { installation as attendance } from "@/lib/day/attendance/queries/mandates"
import { installation as duty } from "@/lib/day/duty/queries"
import { installation as incidents } from "@/lib/day/incidents/queries/office-plans"
import { installation as buses } from "@/lib/logistics/buses/queries/holds"
import { installation as costs } from "@/lib/logistics/costs/queries/quotas"
import { installation as lodging } from "@/lib/logistics/lodging/queries/lodging"
import { installation as visits } from "@/lib/logistics/visits/queries/surroundings"
import { installation as conflicts } from "@/lib/schedule/conflicts/queries/plan"
import { installation as documents } from "@/lib/session/documents/queries/installation"
import { installation as shifts } from "@/lib/session/shifts/queries/installation"
import { installation as veterans } from "@/lib/veterans/queries/dead-on-list"

/** What only an installation knows of an event, such as other events. The `facts` of the same noun receive it. */
export const INSTALLATION: ByNoun<Installation> = {
  presence,
  conflicts,
  notices,
  documents,
  shifts,
  attendance,
  duty,
  incidents,
  cars,
  veterans,
  lodging,
  buses,
  costs,
  visits,
}
