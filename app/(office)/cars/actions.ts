"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { previewLine } from "@/lib/cars/cars/queries/choices"
import {
  carRuleAsk,
  distanceAsk,
  driverFormAsk,
  oneDriverAsk,
  onePlaceAsk,
  oneVehicleAsk,
  placeAsk,
  twoPlacesAsk,
  vehicleAsk,
} from "@/lib/cars/cars/schema/fleet"
import { requestFormAsk, requestLineAsk, returnRequestAsk, seenRequestAsk } from "@/lib/cars/cars/schema/request"
import { draftAsk, endOutageAsk, undoAsk } from "@/lib/cars/cars/schema/trip"
import {
  approveRequest,
  followMeeting,
  referRequest,
  returnRequest,
  submitRequest,
  withdrawRequest,
} from "@/lib/cars/cars/store/ask"
import { carryOutDraft, endOutage, undoChange } from "@/lib/cars/cars/store/changes"
import {
  enterDistance,
  enterDriver,
  enterPlace,
  enterVehicle,
  removeDistance,
  removeDriver,
  removePlace,
  removeVehicle,
  saveCarRule,
} from "@/lib/cars/cars/store/keep-fleet"
import { timedAction } from "@/lib/platform/action"

export const readCarLineAction = timedAction("cars.read_line", requestLineAsk, previewLine)
export const submitCarRequestAction = timedAction("cars.request", requestFormAsk, submitRequest, refresh)
export const withdrawCarRequestAction = timedAction("cars.withdraw", seenRequestAsk, withdrawRequest, refresh)
export const approveCarRequestAction = timedAction("cars.approve", seenRequestAsk, approveRequest, refresh)
export const referCarRequestAction = timedAction("cars.refer", seenRequestAsk, referRequest, refresh)
export const returnCarRequestAction = timedAction("cars.return", returnRequestAsk, returnRequest, refresh)
export const followMeetingAction = timedAction("cars.follow", seenRequestAsk, followMeeting, refresh)

export const dispatchAction = timedAction("cars.dispatch", draftAsk, carryOutDraft, refresh)
export const undoDispatchAction = timedAction("cars.undo", undoAsk, undoChange, refresh)
export const endOutageAction = timedAction("cars.outage_end", endOutageAsk, endOutage, refresh)

export const saveVehicleAction = timedAction("cars.vehicle", vehicleAsk, enterVehicle, refresh)
export const removeVehicleAction = timedAction("cars.vehicle_remove", oneVehicleAsk, removeVehicle, refresh)
export const saveDriverAction = timedAction("cars.driver", driverFormAsk, enterDriver, refresh)
export const removeDriverAction = timedAction("cars.driver_remove", oneDriverAsk, removeDriver, refresh)
export const savePlaceAction = timedAction(
  "cars.place",
  placeAsk.extend({ isBase: z.boolean().default(false) }),
  enterPlace,
  refresh,
)
export const removePlaceAction = timedAction("cars.place_remove", onePlaceAsk, removePlace, refresh)
export const saveDistanceAction = timedAction("cars.distance", distanceAsk, enterDistance, refresh)
export const removeDistanceAction = timedAction("cars.distance_remove", twoPlacesAsk, removeDistance, refresh)
export const saveCarRuleAction = timedAction("cars.rule", carRuleAsk, saveCarRule, refresh)
