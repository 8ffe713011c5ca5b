import type { Job } from "@/lib/core/contracts/noun"
import { readOfficeMailbox } from "./receive"

export const jobs: readonly Job[] = [{ name: "mailbox", everySeconds: 60, run: readOfficeMailbox }]
