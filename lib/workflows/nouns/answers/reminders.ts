import type { ByNoun } from "@/lib/core/contracts/noun"
import type { ReminderSource } from "@/lib/core/contracts/reminders"
import { reminders as notices } from "@/lib/core/notices/store/remind-of-secrets"
import { reminders as followUp } from "@/lib/follow-up/follow-up/store/remind"
import { reminders as shifts } from "@/lib/session/shifts/store/remind"
import { reminders as tasks } from "@/lib/session/tasks/store/remind"
import { reminders as units } from "@/lib/session/unit-receipts/store/chase"
import { reminders as mailings } from "@/lib/workflows/mailings/store/send-reminders"

/** What the job `reminders` asks. */
export const REMINDERS: ByNoun<ReminderSource> = {
  notices,
  tasks,
  shifts,
  units,
  "follow-up": followUp,
  mailings,
}
