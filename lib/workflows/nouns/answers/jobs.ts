import { jobs as cars } from "@/lib/cars/cars/store/jobs"
import { jobs as audit } from "@/lib/core/audit/store/jobs"
import type { ByNoun, Job } from "@/lib/core/contracts/noun"
import { jobs as notices } from "@/lib/core/notices/store/jobs"
import { jobs as webhooks } from "@/lib/core/webhooks/store/jobs"
import { jobs as duty } from "@/lib/day/duty/store/jobs"
import { jobs as materials } from "@/lib/day/materials/store/jobs"
import { jobs as suggestions } from "@/lib/deputies/suggestions/store/jobs"
import { jobs as neighbours } from "@/lib/integration/neighbours/store/jobs"
import { jobs as tokens } from "@/lib/integration/tokens/store/jobs"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { jobs as buses } from "@/lib/logistics/buses/store/jobs"
import { jobs as visits } from "@/lib/logistics/visits/store/jobs"
import { jobs as bookings } from "@/lib/schedule/bookings/store/jobs"
import { jobs as invitations } from "@/lib/session/invitations/store/jobs"
import { jobs as tasks } from "@/lib/session/tasks/store/jobs"
import { jobs as veterans } from "@/lib/veterans/store/jobs"
import { editPlanAs } from "@/lib/workflows/editing/store/edit-plan"
import { jobs as publishing } from "@/lib/workflows/publishing/store/jobs"
import { jobs as registration } from "@/lib/workflows/registration/store/jobs"

/** The work that the server repeats for each noun. */
export const JOBS: ByNoun<readonly Job[]> = {
  audit,
  tokens,
  webhooks,
  notices,
  bookings,
  neighbours,
  tasks,
  // A reply to a calendar invitation can end a leave.
  invitations: invitations.map((job) => ({ ...job, run: (now) => editPlanAs(THE_PROGRAM, () => job.run(now), now) })),
  duty,
  cars,
  veterans,
  materials,
  buses,
  visits,
  suggestions,
  publishing,
  registration,
}
