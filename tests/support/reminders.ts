import { findDueTasks } from "@/lib/session/tasks/store/remind"
import { REMINDERS } from "@/lib/workflows/nouns/answers/reminders"
import { sendReminders } from "@/lib/workflows/reminders/store"

const roundOf = (noun: string) => (now: Date) => sendReminders([REMINDERS[noun]], now)

// Each runs the job `reminders` for one module.
export const remindOfSecrets = roundOf("notices")
export const remindOfShifts = roundOf("shifts")
export const chaseTheSilent = roundOf("units")
export const chaseItems = roundOf("follow-up")
export const sendDueReminders = roundOf("mailings")

/** New tasks do not wait here, and none is finished automatically. */
export const remindOfTasks = (now: Date): Promise<number> =>
  sendReminders([{ everyMinutes: 5, events: REMINDERS.tasks.events, due: (reading) => findDueTasks(reading, 0) }], now)
