import { installation as buses } from "@/lib/buses/queries/holds"
import { installation as cars } from "@/lib/cars/queries/installation"
import { installation as conflicts } from "@/lib/conflicts/queries/plan"
import { installation as costs } from "@/lib/costs/queries/quotas"
import { installation as documents } from "@/lib/documents/queries/compared-plans"
import { installation as duty } from "@/lib/duty/queries"
import { installation as incidents } from "@/lib/incidents/queries/office-plans"
import { installation as lodging } from "@/lib/lodging/queries/lodging"
import { installation as notices } from "@/lib/notices/queries/refusals-sent"
import { installation as veterans } from "@/lib/veterans/queries/dead-on-list"
import { installation as visits } from "@/lib/visits/queries/surroundings"
import type { ByNoun } from "../schema"
import type { Installation } from "../schema/facts"

/** What only an installation knows of an event, such as other events. The `facts` of the same noun receive it. */
export const INSTALLATION: ByNoun<Installation> = {
  conflicts,
  notices,
  documents,
  duty,
  incidents,
  cars,
  veterans,
  lodging,
  buses,
  costs,
  visits,
}
