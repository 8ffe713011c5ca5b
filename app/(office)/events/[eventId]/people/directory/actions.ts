"use server"

import { refresh } from "next/cache"
import {
  bodyFromEventAsk,
  eventBodyAsk,
  settleOffersAsk,
  takeBodyAsk,
  takePersonsAsk,
} from "@/lib/core/directory/schema/asks"
import { bodyFromEvent, setEventBody, takeBody, takePersons } from "@/lib/core/directory/store/event-people"
import { timedAction } from "@/lib/platform/action"
import { takeOffers } from "@/lib/workflows/small-meetings/store/take-offers"

export const takeBodyAction = timedAction("directory.take_body", takeBodyAsk, takeBody, refresh)
export const takePersonsAction = timedAction("directory.take_persons", takePersonsAsk, takePersons, refresh)
export const eventBodyAction = timedAction("directory.event_body", eventBodyAsk, setEventBody, refresh)
export const bodyFromEventAction = timedAction("directory.body_from_event", bodyFromEventAsk, bodyFromEvent, refresh)
export const settleOffersAction = timedAction("directory.offers", settleOffersAsk, takeOffers, refresh)
