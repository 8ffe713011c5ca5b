import { jobs as audit } from "@/lib/audit/store/jobs"
import { jobs as bookings } from "@/lib/bookings/store/jobs"
import { jobs as buses } from "@/lib/buses/store/jobs"
import { jobs as duty } from "@/lib/duty/store/jobs"
import { jobs as followUp } from "@/lib/follow-up/store/jobs"
import { jobs as invitations } from "@/lib/invitations/store/jobs"
import { jobs as letters } from "@/lib/letters/store/jobs"
import { jobs as materials } from "@/lib/materials/store/jobs"
import { jobs as neighbours } from "@/lib/neighbours/store/jobs"
import { jobs as notices } from "@/lib/notices/store/jobs"
import { jobs as suggestions } from "@/lib/suggestions/store/jobs"
import { jobs as tasks } from "@/lib/tasks/store/jobs"
import { jobs as tokens } from "@/lib/tokens/store/jobs"
import { jobs as units } from "@/lib/units/store/jobs"
import { jobs as veterans } from "@/lib/veterans/store/jobs"
import { jobs as webhooks } from "@/lib/webhooks/store/jobs"
import type { ByNoun, Job } from "../schema"

/** The work that the server repeats for each noun. */
export const JOBS: ByNoun<readonly Job[]> = {
  audit,
  tokens,
  webhooks,
  notices,
  bookings,
  neighbours,
  tasks,
  invitations,
  units,
  letters,
  duty,
  veterans,
  materials,
  buses,
  "follow-up": followUp,
  suggestions,
}
