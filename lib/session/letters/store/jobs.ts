import type { Job } from "@/lib/core/contracts/noun"
import { outboxPump } from "@/lib/core/notices/store/pump"
import { attachingLetters } from "./pdf"

/** The outbox is drained from here because its mails carry letters, of which notices know nothing. */
export const jobs: readonly Job[] = [{ name: "mail_round", everySeconds: 3, run: outboxPump(attachingLetters) }]
