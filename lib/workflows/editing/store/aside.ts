import { importMembers as writeMembers } from "@/lib/core/directory/store/import-members"
import { importEventPeople } from "@/lib/core/guest-list/store/import"
import { importSchedule as writeSchedule } from "@/lib/core/meetings/store/import"
import { confirmHistory as writeHistory } from "@/lib/seating/store/history-import"
import { importChain as writeChain } from "@/lib/session/unit-receipts/store/chain"
import { importReplies as writeReplies } from "@/lib/session/unit-receipts/store/import"
import { seatMeetings as writeSeats } from "@/lib/workflows/start/store/seats"
import { editPlan } from "./edit-plan"

// `runAside` runs these in another process, which an `editPlan` in their action would not reach.

export const importPeople = editPlan(importEventPeople)
export const importSchedule = editPlan(writeSchedule)
export const importMembers = editPlan(writeMembers)
export const confirmHistory = editPlan(writeHistory)
export const seatMeetings = editPlan(writeSeats)
export const importChain = editPlan(writeChain)
export const importReplies = editPlan(writeReplies)
