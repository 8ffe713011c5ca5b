import type { Job } from "@/lib/core/contracts/noun"
import { isHeldAfterRestore } from "@/lib/core/office/queries/restore-hold"
import { readOfficeMailbox } from "./receive"

/** Reading marks mails as read, so a backup that was restored for a trial would take them from the real installation. */
async function readUnlessRestored(now: Date): Promise<void> {
  if (!(await isHeldAfterRestore())) await readOfficeMailbox(now)
}

export const jobs: readonly Job[] = [{ name: "mailbox", everySeconds: 60, run: readUnlessRestored }]
