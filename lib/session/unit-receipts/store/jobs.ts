import type { Job } from "@/lib/core/contracts/noun"
import { chaseTheSilent } from "./chase"

export const jobs: readonly Job[] = [{ name: "chase", everySeconds: 60, run: chaseTheSilent }]
