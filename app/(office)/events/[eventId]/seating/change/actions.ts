"use server"

import { refresh } from "next/cache"
import { formAction } from "@/lib/platform/action"
import { planInput, reopenSeatsInput, shareHallInput } from "@/lib/seating/schema"
import { applyChangeInput } from "@/lib/seating/schema/change"
import { applyChange } from "@/lib/seating/store/change"
import { reopenSeats } from "@/lib/seating/store/reopen"
import { shareHall, unshareHall } from "@/lib/seating/store/share"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const applyChangeAction = formAction("seating.change", applyChangeInput, editPlan(applyChange), () => refresh())
export const reopenSeatsAction = formAction("seating.reopen", reopenSeatsInput, editPlan(reopenSeats), () => refresh())
export const shareHallAction = formAction("seating.share", shareHallInput, editPlan(shareHall), () => refresh())
export const unshareHallAction = formAction("seating.unshare", planInput, editPlan(unshareHall), () => refresh())
