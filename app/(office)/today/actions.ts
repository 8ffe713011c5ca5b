"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { formAction, timedAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { settleInput } from "@/lib/workflows/inbox/schema"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { listedBodyInput, officeNameInput } from "@/lib/workflows/start/schema"
import { bodyForList, setUpOffice } from "@/lib/workflows/start/store/office"

export const settleWaitingAction = timedAction("inbox.settle", settleInput, editPlan(settleWaiting), refresh)

export const nameOfficeAction = formAction("start.office_name", officeNameInput, setUpOffice, refresh)
export const endSetUpAction = formAction(
  "start.office_done",
  z.object({}),
  (actor) => setUpOffice(actor, { settingUp: false }),
  refresh,
)
export const bodyForListAction = formAction("start.body", listedBodyInput, bodyForList)
