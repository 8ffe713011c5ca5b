import { leftWork as cars } from "@/lib/cars/cars/queries/left-work"
import type { LeftWork } from "@/lib/core/contracts/left-work"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { leftWork as events } from "@/lib/core/events/queries/left-work"
import { leftWork as followUp } from "@/lib/follow-up/follow-up/queries/left-work"
import { leftWork as tasks } from "@/lib/session/tasks/queries/left-work"
import { leftWork as veterans } from "@/lib/veterans/queries/left-work"

/** What is still open in the name of a disabled account. */
export const LEFT_WORK: ByNoun<LeftWork> = {
  events,
  tasks,
  cars,
  veterans,
  "follow-up": followUp,
}
