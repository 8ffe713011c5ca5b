"use server"
import { refresh } from "next/cache"
import { z } from "zod"
import {
  feedInput,
  jointInput,
  matchNameInput,
  neighbourInput,
  requestInput,
  saveNeighbourInput,
  saveRequestInput,
  shareInput,
  shareLinkInput,
  subscribeInput,
} from "@/lib/integration/neighbours/schema/inputs"
import { importBusyFile, matchName, refreshFeed, removeFeed, subscribe } from "@/lib/integration/neighbours/store/feeds"
import { saveJoint } from "@/lib/integration/neighbours/store/joint"
import { removeNeighbour, saveNeighbour, setShareLink, shareWith } from "@/lib/integration/neighbours/store/neighbours"
import { saveRequest, withdrawRequest } from "@/lib/integration/neighbours/store/requests"
import { timedAction } from "@/lib/platform/action"
import { importUpload } from "@/lib/platform/upload"

export const saveNeighbourAction = timedAction("neighbour.save", saveNeighbourInput, saveNeighbour, refresh)
export const removeNeighbourAction = timedAction("neighbour.delete", neighbourInput, removeNeighbour, refresh)
export const shareBusyTimesAction = timedAction("neighbour.share", shareInput, shareWith, refresh)
export const setShareLinkAction = timedAction("neighbour.link", shareLinkInput, setShareLink, refresh)

export const subscribeToNeighbourAction = timedAction("neighbour.subscribe", subscribeInput, subscribe, refresh)
export const refreshNeighbourFeedAction = timedAction("neighbour.fetch", feedInput, refreshFeed, refresh)
export const removeNeighbourFeedAction = timedAction("neighbour.unsubscribe", feedInput, removeFeed, refresh)
export const matchNeighbourNameAction = timedAction("neighbour.match", matchNameInput, matchName, refresh)
export const importBusyFileAction = timedAction(
  "neighbour.import",
  neighbourInput.extend({ file: z.instanceof(File) }),
  (actor, { neighbourId, file }, now) =>
    importUpload(file, (sent) => importBusyFile(actor, { ...sent, neighbourId }, now)),
  refresh,
)

export const saveJointMeetingAction = timedAction("neighbour.joint", jointInput, saveJoint, refresh)
export const saveTimeRequestAction = timedAction("neighbour.request", saveRequestInput, saveRequest, refresh)
export const withdrawTimeRequestAction = timedAction(
  "neighbour.request_withdraw",
  requestInput,
  withdrawRequest,
  refresh,
)
