import type { Job } from "@/lib/core/contracts/noun"
import { clock } from "@/lib/platform/clock"
import { purgeWebhooks, sendWebhooks } from "./send"

export const jobs: readonly Job[] = [
  { name: "webhooks", everySeconds: 3, run: () => sendWebhooks(clock.now) },
  { name: "webhooks_purge", everySeconds: 3600, run: purgeWebhooks },
]
