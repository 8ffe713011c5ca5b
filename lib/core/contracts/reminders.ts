import type { AuditRecord } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import type { DueMessages } from "@/lib/core/notices/store/send-due"
import type { WaitingReminder } from "@/lib/core/notices/store/withdraw"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

/** One that has a `mark` gets an audit row: "reminder.send" of the event, unless `audit` says otherwise. */
export type DueReminder = DueMessages & { readonly audit?: Pick<AuditRecord, "action" | "subject"> }

/** `waiting`: the messages of the source's `rounds` that have not reached their readers. */
export type OfficeReading = { readonly tx: Tx; readonly now: Date; readonly waiting: readonly WaitingReminder[] }
export type EventReading = OfficeReading & { readonly event: EventHead }

/** Says which reminders are due. `due` writes nothing, because the job asks it twice: without locks, and then under them. */
export type ReminderSource = {
  readonly everyMinutes: number
  /** The beginnings of the rounds whose messages it checks while they wait. */
  readonly rounds?: readonly string[]
  /** Brings the facts up to date before it is asked. */
  readonly prepare?: (now: Date) => Promise<unknown>
} & (
  | {
      /** The events in which something may be due. */
      readonly events: (now: Date) => Prisma.EventWhereInput
      readonly due: (reading: EventReading) => Promise<DueReminder[]>
    }
  | { readonly events?: undefined; readonly due: (reading: OfficeReading) => Promise<DueReminder[]> }
)
