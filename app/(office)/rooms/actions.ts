"use server"

import { refresh } from "next/cache"
import { getLocale } from "next-intl/server"
import { officeSettings } from "@/lib/core/office/schema"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import type { Locale } from "@/lib/kernel/locale"
import { accept, refuse } from "@/lib/kernel/outcome"
import { formAction } from "@/lib/platform/action"
import { clock } from "@/lib/platform/clock"
import { mayBook } from "@/lib/schedule/bookings/policy"
import { previewSeries } from "@/lib/schedule/bookings/queries/preview"
import {
  appointmentInput,
  arriveInput,
  askRoomInput,
  cancelBookingInput,
  closureInput,
  confirmRoomInput,
  createBookingInput,
  createSeriesInput,
  decideBookingInput,
  extendBookingInput,
  finderWeekInput,
  previewSeriesInput,
  removeHoldInput,
  updateBookingInput,
  updateSeriesInput,
} from "@/lib/schedule/bookings/schema"
import { createAppointment, removeAppointment } from "@/lib/schedule/bookings/store/appointments"
import { arriveAtBooking } from "@/lib/schedule/bookings/store/arrive"
import { cancelBooking } from "@/lib/schedule/bookings/store/cancel"
import { createClosure, removeClosure } from "@/lib/schedule/bookings/store/closures"
import { askForRoom, confirmRoom } from "@/lib/schedule/bookings/store/confirmations"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { decideBooking } from "@/lib/schedule/bookings/store/decide"
import { extendBooking } from "@/lib/schedule/bookings/store/extend"
import { createSeries } from "@/lib/schedule/bookings/store/series"
import { updateBooking } from "@/lib/schedule/bookings/store/update"
import { updateSeries } from "@/lib/schedule/bookings/store/update-series"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { finderWeek } from "./finder-week"

/** The form leads on to the board, so it is not read again. */
export const createBookingAction = formAction("booking.create", createBookingInput, (actor, input) =>
  createBooking(actor, input, clock.now()),
)
export const updateBookingAction = formAction(
  "booking.update",
  updateBookingInput,
  (actor, input) => updateBooking(actor, input, clock.now()),
  () => refresh(),
)
export const cancelBookingAction = formAction(
  "booking.cancel",
  cancelBookingInput,
  (actor, input) => cancelBooking(actor, input, clock.now()),
  () => refresh(),
)
export const decideBookingAction = formAction(
  "booking.decide",
  decideBookingInput,
  (actor, input) => decideBooking(actor, input, clock.now()),
  () => refresh(),
)
export const extendBookingAction = formAction(
  "booking.extend",
  extendBookingInput,
  (actor, input) => extendBooking(actor, input, clock.now()),
  () => refresh(),
)
export const arriveAtBookingAction = formAction(
  "booking.arrive",
  arriveInput,
  (actor, input) => arriveAtBooking(actor, input, clock.now()),
  () => refresh(),
)

/** Reads what is in all rooms around a day, to find a free one. Writes nothing. */
export const finderWeekAction = formAction("rooms.week", finderWeekInput, async (actor, { day }) =>
  mayBook(actor)
    ? accept(await finderWeek(actor, day, (await getLocale()) as Locale))
    : refuse({ code: "not_allowed" as const }),
)

/** Previews all occurrences. Writes nothing. */
export const previewSeriesAction = formAction("series.preview", previewSeriesInput, (actor, input) =>
  previewSeries(actor, input, clock.now()),
)
export const createSeriesAction = formAction(
  "series.create",
  createSeriesInput,
  (actor, input) => createSeries(actor, input, clock.now()),
  () => refresh(),
)
export const updateSeriesAction = formAction(
  "series.update",
  updateSeriesInput,
  (actor, input) => updateSeries(actor, input, clock.now()),
  () => refresh(),
)

export const createClosureAction = formAction(
  "block.create",
  closureInput,
  (actor, input) => createClosure(actor, input, clock.now()),
  () => refresh(),
)
export const removeClosureAction = formAction("block.delete", removeHoldInput, removeClosure, () => refresh())
export const createAppointmentAction = formAction(
  "appointment.create",
  appointmentInput,
  editPlan(createAppointment),
  () => refresh(),
)
export const removeAppointmentAction = formAction(
  "appointment.delete",
  removeHoldInput,
  editPlan(removeAppointment),
  () => refresh(),
)

export const askForRoomAction = formAction(
  "confirmation.ask",
  askRoomInput,
  (actor, input) => askForRoom(actor, input, clock.now()),
  () => refresh(),
)
export const confirmRoomAction = formAction(
  "confirmation.decide",
  confirmRoomInput,
  (actor, input) => confirmRoom(actor, input, clock.now()),
  () => refresh(),
)
export const updateOfficeSettingsAction = formAction("office.update", officeSettings, updateOfficeSettings, () =>
  refresh(),
)
