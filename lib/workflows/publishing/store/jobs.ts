import type { Job } from "@/lib/core/contracts/noun"
import { outboxPump } from "@/lib/core/notices/store/pump"
import { attachingLetters } from "@/lib/session/letters/store/pdf"
import { mailNewAddresses } from "./new-addresses"
import { rewordOutbox } from "./reword"

const pump = outboxPump(attachingLetters)

/** The outbox is drained from here because its mails carry letters and other nouns' facts. A fault in wording stops no mail that has its words. */
export const jobs: readonly Job[] = [
  { name: "mail_round", everySeconds: 3, run: (now) => rewordOutbox(now).finally(pump) },
  { name: "new_addresses", everySeconds: 30, run: mailNewAddresses },
]
