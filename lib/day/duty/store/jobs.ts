import type { Job } from "@/lib/core/contracts/noun"
import { ringLateShifts } from "./keep"

export const jobs: readonly Job[] = [{ name: "late_shifts", everySeconds: 60, run: ringLateShifts }]
