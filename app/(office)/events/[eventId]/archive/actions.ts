"use server"

import { refresh } from "next/cache"
import { oneEventInput } from "@/lib/core/events/schema"
import { formAction, timedAction } from "@/lib/platform/action"
import { beginGathering, cancelGathering, withdrawArchive } from "@/lib/workflows/archive/store/archive"

export const gatherArchiveAction = timedAction("archive.gather", oneEventInput, beginGathering, refresh)
export const cancelGatheringAction = formAction("archive.cancel", oneEventInput, cancelGathering, refresh)
export const withdrawArchiveAction = formAction("archive.withdraw", oneEventInput, withdrawArchive, refresh)
