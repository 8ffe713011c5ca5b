import type { EventPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { CheckedText } from "../schema"

export type TextContext = CheckedText & PlanPart & EventPart & { readonly meeting: MeetingPlan | undefined }
