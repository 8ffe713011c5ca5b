import { upcomingWork as cars } from "@/lib/cars/cars/queries/upcoming-work"
import type { ByNoun } from "@/lib/core/contracts/noun"
import type { UpcomingWork } from "@/lib/core/contracts/upcoming-work"
import { upcomingWork as duty } from "@/lib/day/duty/queries/upcoming-work"
import { upcomingWork as suggestions } from "@/lib/deputies/suggestions/queries/upcoming-work"
import { upcomingWork as followUp } from "@/lib/follow-up/follow-up/queries/upcoming-work"
import { upcomingWork as neighbours } from "@/lib/integration/neighbours/queries/upcoming-work"
import { upcomingWork as buses } from "@/lib/logistics/buses/queries/upcoming-work"
import { upcomingWork as lodging } from "@/lib/logistics/lodging/queries/upcoming-work"
import { upcomingWork as meals } from "@/lib/logistics/meals/queries/upcoming-work"
import { upcomingWork as visits } from "@/lib/logistics/visits/queries/upcoming-work"
import { upcomingWork as veterans } from "@/lib/veterans/queries/upcoming-work"
import { upcomingWork as year } from "@/lib/workflows/year/queries/upcoming-work"

/** What is named before an area is switched off. */
export const UPCOMING_WORK: ByNoun<UpcomingWork> = {
  neighbours,
  duty,
  cars,
  veterans,
  lodging,
  buses,
  meals,
  visits,
  "follow-up": followUp,
  suggestions,
  year,
}
