import type { Job } from "@/lib/core/contracts/noun"
import { forgetOldSteps } from "@/lib/core/undo-steps/store/erase"
import { log } from "@/lib/platform/log"
import { keepByRule } from "./retention"

export const jobs: readonly Job[] = [
  {
    name: "retention_round",
    everySeconds: 3600,
    async run(now) {
      await forgetOldSteps(now)
      const { entries, people } = await keepByRule(now)
      if (entries + people > 0) log.info("retention", { entries, people })
    },
  },
]
