import type { Job } from "@/lib/core/contracts/noun"
import { keepRounds } from "./rounds"

export const jobs: readonly Job[] = [{ name: "rounds", everySeconds: 300, run: keepRounds }]
