import type { Job } from "@/lib/core/contracts/noun"
import { purgeHandMessages } from "./by-hand"
import { purgeOutbox } from "./outbox"

export const jobs: readonly Job[] = [
  { name: "outbox_purge", everySeconds: 3600, run: purgeOutbox },
  { name: "hand_message_purge", everySeconds: 3600, run: purgeHandMessages },
]
