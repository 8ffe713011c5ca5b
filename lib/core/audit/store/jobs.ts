import type { Job } from "@/lib/core/contracts/noun"
import { clock } from "@/lib/platform/clock"
import { sealAudit } from "./seal"

export const jobs: readonly Job[] = [
  {
    name: "audit_round",
    everySeconds: 10,
    async run() {
      while ((await sealAudit(() => clock.now())) > 0);
    },
  },
]
