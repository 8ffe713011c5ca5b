"use server"

import { refresh } from "next/cache"
import {
  bodyFromEventInput,
  eventBodyInput,
  settleOffersInput,
  takeBodyInput,
  takePersonsInput,
} from "@/lib/core/directory/schema/inputs"
import { bodyFromEvent, setEventBody, takeBody, takePersons } from "@/lib/core/directory/store/event-people"
import { timedAction } from "@/lib/platform/action"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { takeOffers } from "@/lib/workflows/small-meetings/store/take-offers"

export const takeBodyAction = timedAction("directory.take_body", takeBodyInput, editPlan(takeBody), refresh)
export const takePersonsAction = timedAction("directory.take_persons", takePersonsInput, editPlan(takePersons), refresh)
export const eventBodyAction = timedAction("directory.event_body", eventBodyInput, editPlan(setEventBody), refresh)
export const bodyFromEventAction = timedAction(
  "directory.body_from_event",
  bodyFromEventInput,
  editPlan(bodyFromEvent),
  refresh,
)
export const settleOffersAction = timedAction("directory.offers", settleOffersInput, editPlan(takeOffers), refresh)
