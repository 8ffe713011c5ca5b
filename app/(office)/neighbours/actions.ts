"use server"
import { refresh } from "next/cache"
import { z } from "zod"
import {
  feedAsk,
  jointAsk,
  matchNameAsk,
  neighbourAsk,
  requestAsk,
  saveNeighbourAsk,
  saveRequestAsk,
  shareAsk,
  shareLinkAsk,
  subscribeAsk,
} from "@/lib/integration/neighbours/schema/asks"
import { importBusyFile, matchName, refreshFeed, removeFeed, subscribe } from "@/lib/integration/neighbours/store/feeds"
import { saveJoint } from "@/lib/integration/neighbours/store/joint"
import { removeNeighbour, saveNeighbour, setShareLink, shareWith } from "@/lib/integration/neighbours/store/neighbours"
import { saveRequest, withdrawRequest } from "@/lib/integration/neighbours/store/requests"
import { storable } from "@/lib/kernel/storable"
import { timedAction } from "@/lib/platform/action"

export const saveNeighbourAction = timedAction("neighbour.save", saveNeighbourAsk, saveNeighbour, refresh)
export const removeNeighbourAction = timedAction("neighbour.delete", neighbourAsk, removeNeighbour, refresh)
export const shareBusyTimesAction = timedAction("neighbour.share", shareAsk, shareWith, refresh)
export const setShareLinkAction = timedAction("neighbour.link", shareLinkAsk, setShareLink, refresh)

export const subscribeToNeighbourAction = timedAction("neighbour.subscribe", subscribeAsk, subscribe, refresh)
export const refreshNeighbourFeedAction = timedAction("neighbour.fetch", feedAsk, refreshFeed, refresh)
export const removeNeighbourFeedAction = timedAction("neighbour.unsubscribe", feedAsk, removeFeed, refresh)
export const matchNeighbourNameAction = timedAction("neighbour.match", matchNameAsk, matchName, refresh)
export const importBusyFileAction = timedAction(
  "neighbour.import",
  neighbourAsk.extend({ file: z.instanceof(File) }),
  async (actor, { neighbourId, file }, now) => {
    const bytes = new Uint8Array(await file.arrayBuffer())
    return importBusyFile(actor, { neighbourId, name: storable(file.name.slice(0, 200)), bytes }, now)
  },
  refresh,
)

export const saveJointMeetingAction = timedAction("neighbour.joint", jointAsk, saveJoint, refresh)
export const saveTimeRequestAction = timedAction("neighbour.request", saveRequestAsk, saveRequest, refresh)
export const withdrawTimeRequestAction = timedAction("neighbour.request_withdraw", requestAsk, withdrawRequest, refresh)
