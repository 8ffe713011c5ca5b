import { drainOutbox } from "@/lib/core/notices/store/drain"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { demoTransport } from "@/lib/platform/demo-mailbox"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"

/** Delivers the waiting mails to the demo's mailbox at once, so that their readers count as told before the next step. */
export async function deliverMails(): Promise<void> {
  await db().outboxMessage.updateMany({ where: { sentAt: null }, data: { nextTryAt: clock.now() } })
  do await rewordOutbox(clock.now())
  while ((await drainOutbox(clock.now, demoTransport())).sent > 0)
}
