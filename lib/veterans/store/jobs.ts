import type { Job } from "@/lib/nouns/schema"
import { keepRounds } from "./rounds"

export const jobs: readonly Job[] = [{ name: "rounds", everySeconds: 300, run: keepRounds }]
