import type { Job } from "@/lib/core/contracts/noun"
import { log } from "@/lib/platform/log"
import { keepByRule } from "./retention"

export const jobs: readonly Job[] = [
  {
    name: "retention_round",
    everySeconds: 3600,
    async run(now) {
      const { entries, people } = await keepByRule(now)
      if (entries + people > 0) log.info("retention", { entries, people })
    },
  },
]
