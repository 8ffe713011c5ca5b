"use server"
import { refresh } from "next/cache"
import {
  adoptRidersInput,
  delayArrivalInput,
  removeArrivalInput,
  removeBusInput,
  removeRunsInput,
  saveArrivalInput,
  saveBusInput,
  saveRunsInput,
  seatRidersInput,
  sendPickUpsInput,
  takeReceiptsInput,
} from "@/lib/logistics/buses/schema/inputs"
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

export const saveBusAction = timedAction("bus.save", saveBusInput, saveBus, refresh)
export const removeBusAction = timedAction("bus.delete", removeBusInput, removeBus, refresh)
export const saveRunsAction = timedAction("bus.runs", saveRunsInput, saveRuns, refresh)
export const removeRunsAction = timedAction("bus.runs_removed", removeRunsInput, removeRuns, refresh)
export const seatRidersAction = timedAction("bus.riders", seatRidersInput, seatRiders, refresh)
export const adoptRidersAction = timedAction("bus.arrange", adoptRidersInput, adoptRiders, refresh)
export const saveArrivalAction = timedAction("arrival.save", saveArrivalInput, saveArrival, refresh)
export const removeArrivalAction = timedAction("arrival.delete", removeArrivalInput, removeArrival, refresh)
export const takeReceiptsAction = timedAction("arrival.import", takeReceiptsInput, takeReceipts, refresh)
export const sendPickUpsAction = timedAction("arrival.send", sendPickUpsInput, sendPickUps, refresh)
export const delayArrivalAction = timedAction("arrival.delay", delayArrivalInput, delayArrival, refresh)
