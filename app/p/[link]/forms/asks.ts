import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { answerFields, leaveFields } from "@/lib/core/presence/schema"

const version = z.coerce.number().int().min(0).max(100_000)

export const acknowledgeAsk = z.object({ version })
export const answerAsk = answerFields.extend({ recipientId: idInput, version })
export const leaveAsk = leaveFields.extend({ version })
export const withdrawLeaveAsk = z.object({ presenceId: idInput })
