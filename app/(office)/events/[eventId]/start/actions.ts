"use server"

import { refresh } from "next/cache"
import { getTranslations } from "next-intl/server"
import { formAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { KEY_TASK_KINDS } from "@/lib/session/tasks/schema"
import { seatMeetings } from "@/lib/workflows/editing/store/aside"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { previewHall } from "@/lib/workflows/start/queries/files"
import {
  checkerInput,
  dinnerInput,
  hallFileInput,
  headsInput,
  ordinalInput,
  ownersInput,
  placeHallInput,
  seatsInput,
  staffInput,
} from "@/lib/workflows/start/schema"
import { addDinner } from "@/lib/workflows/start/store/dinner"
import { placeHall } from "@/lib/workflows/start/store/hall"
import { nameOwners } from "@/lib/workflows/start/store/owners"
import { addStaff, createChecker, nameHeads } from "@/lib/workflows/start/store/people"
import { saveOrdinal } from "@/lib/workflows/start/store/session"

const preview = runAside("lib/workflows/start/queries/files", { previewHall })
const place = runAside("lib/workflows/start/store/hall", { placeHall }, { writes: true })
const seat = runAside("lib/workflows/editing/store/aside", { seatMeetings }, { writes: true })

export const previewHallFileAction = formAction("start.hall_preview", hallFileInput, (actor, { file, sheet }) =>
  importUpload(file, (sent) => preview(actor, sent, sheet)),
)
export const placeHallFileAction = formAction(
  "start.hall",
  placeHallInput,
  (actor, { file, sheet, roomId }) => importUpload(file, (sent) => place(actor, sent, sheet, roomId)),
  refresh,
)

export const saveOrdinalAction = formAction("start.ordinal", ordinalInput, editPlan(saveOrdinal), refresh)
export const nameHeadsAction = formAction("start.heads", headsInput, editPlan(nameHeads), refresh)
export const addStaffAction = formAction("start.staff", staffInput, editPlan(addStaff), refresh)
export const createCheckerAction = formAction("start.checker", checkerInput, createChecker, refresh)
export const addDinnerAction = formAction("start.dinner", dinnerInput, editPlan(addDinner))
export const seatMeetingsAction = formAction("start.seats", seatsInput, seat, refresh)

export const nameOwnersAction = formAction(
  "start.owners",
  ownersInput,
  async (actor, input) => {
    const t = await getTranslations("tasks")
    return editPlan(nameOwners)(
      actor,
      input,
      Object.fromEntries(KEY_TASK_KINDS.map((kind) => [kind, t(`kinds.${kind}`)])),
    )
  },
  refresh,
)
