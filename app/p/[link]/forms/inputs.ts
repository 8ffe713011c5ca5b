import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { detailedAnswerFields, leaveFields } from "@/lib/core/presence/schema"

const version = z.coerce.number().int().min(0).max(100_000)

export const acknowledgeInput = z.object({ version })
export const answerInput = detailedAnswerFields.extend({ recipientId: idInput, version })
export const leaveInput = detailedAnswerFields.omit({ answer: true }).extend({ ...leaveFields.shape, version })
export const withdrawLeaveInput = z.object({ presenceId: idInput })
