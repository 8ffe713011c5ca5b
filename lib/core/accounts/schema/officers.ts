import { z } from "zod"
import { MAX_ID_LENGTH } from "@/lib/kernel/ids"

const userIdInput = z.string().min(1).max(MAX_ID_LENGTH)

/** Who administers what; three different people. */
export const officersInput = z.object({
  SYSTEM_ADMINISTRATOR: userIdInput,
  SECURITY_ADMINISTRATOR: userIdInput,
  AUDITOR: userIdInput,
})
export type Officers = z.output<typeof officersInput>
