"use server"
import { refresh } from "next/cache"
import {
  adoptRidersAsk,
  delayArrivalAsk,
  removeArrivalAsk,
  removeBusAsk,
  removeRunsAsk,
  saveArrivalAsk,
  saveBusAsk,
  saveRunsAsk,
  seatRidersAsk,
  sendPickUpsAsk,
  takeReceiptsAsk,
} from "@/lib/logistics/buses/schema/asks"
import {
  delayArrival,
  removeArrival,
  saveArrival,
  sendPickUps,
  takeReceipts,
} from "@/lib/logistics/buses/store/arrivals"
import { removeBus, removeRuns, saveBus, saveRuns } from "@/lib/logistics/buses/store/buses"
import { adoptRiders, seatRiders } from "@/lib/logistics/buses/store/riders"
import { timedAction } from "@/lib/platform/action"

export const saveBusAction = timedAction("bus.save", saveBusAsk, saveBus, refresh)
export const removeBusAction = timedAction("bus.delete", removeBusAsk, removeBus, refresh)
export const saveRunsAction = timedAction("bus.runs", saveRunsAsk, saveRuns, refresh)
export const removeRunsAction = timedAction("bus.runs_removed", removeRunsAsk, removeRuns, refresh)
export const seatRidersAction = timedAction("bus.riders", seatRidersAsk, seatRiders, refresh)
export const adoptRidersAction = timedAction("bus.arrange", adoptRidersAsk, adoptRiders, refresh)
export const saveArrivalAction = timedAction("arrival.save", saveArrivalAsk, saveArrival, refresh)
export const removeArrivalAction = timedAction("arrival.delete", removeArrivalAsk, removeArrival, refresh)
export const takeReceiptsAction = timedAction("arrival.import", takeReceiptsAsk, takeReceipts, refresh)
export const sendPickUpsAction = timedAction("arrival.send", sendPickUpsAsk, sendPickUps, refresh)
export const delayArrivalAction = timedAction("arrival.delay", delayArrivalAsk, delayArrival, refresh)
