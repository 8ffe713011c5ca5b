import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { accept } from "@/lib/kernel/outcome"
import { readInput } from "@/lib/platform/input"
import { bookingFor } from "@/lib/schedule/bookings/queries/bookings"
import { createBookingInput, updateBookingInput } from "@/lib/schedule/bookings/schema"
import { cancelBooking } from "@/lib/schedule/bookings/store/cancel"
import { createBooking } from "@/lib/schedule/bookings/store/create"
import { updateBooking } from "@/lib/schedule/bookings/store/update"
import { bookings, freeTimesFor, rooms } from "../../queries/rooms"
import { formTimes } from "../../rules/times"
import { bookingChange, freeTimes, freeTimesInput, newBooking } from "../../schema/rooms"
import { type Operation, operation } from "../operation"
import { resource } from "../resource"

type Wanted = { startsAt: Date | string; endsAt: Date | string; personIds?: string[]; optionalPersonIds?: string[] }

/** The form of the page, filled in. */
async function formOf({
  startsAt,
  endsAt,
  personIds = [],
  optionalPersonIds = [],
  ...fields
}: Wanted): Promise<object> {
  const people = [
    ...optionalPersonIds.map((personId) => ({ personId, required: false })),
    ...personIds.map((personId) => ({ personId })),
  ]
  return { ...fields, ...formTimes(new Date(startsAt), new Date(endsAt), (await officeSettingsOf()).zone), people }
}

const booking = resource(bookings)

export const roomOperations: readonly Operation[] = [
  ...resource(rooms).reads,
  operation({
    name: "listFreeTimes",
    method: "GET",
    path: "/free-times",
    area: "rooms",
    summary: "List the times at which rooms can be booked",
    description: "Earliest first, within the opening hours, and with time for setting up and clearing away.",
    query: freeTimesInput,
    answer: freeTimes,
    run: ({ actor, query, now }) => freeTimesFor(actor, query, now),
  }),
  ...booking.reads,
  booking.create(
    {
      summary: "Book a room",
      description: "A room that is taken is refused (409). One that needs approval is REQUESTED, and held meanwhile.",
    },
    newBooking,
    async ({ actor, now }, body) => {
      const input = readInput(createBookingInput, await formOf(body))
      const booked = input.ok ? await createBooking(actor, input.value, now) : input
      return booked.ok ? accept(booked.value.id) : booked
    },
  ),
  booking.update({ summary: "Change or move a booking" }, bookingChange, async ({ actor, id, now }, change, before) => {
    const { layout, equipment } = (await bookingFor(actor, id)) ?? {}
    // Whoever may not read the title is refused by the store.
    const form = await formOf({ ...before, ...change })
    const title = change.title ?? (before.title || "-")
    const input = readInput(updateBookingInput, { ...form, title, layout, equipment, bookingId: id })
    return input.ok ? updateBooking(actor, input.value, now) : input
  }),
  booking.remove(
    "cancel",
    { summary: "Cancel a booking", description: "It stays as a record. One that has begun ends now." },
    ({ actor, id, now }, { revision }) => cancelBooking(actor, { bookingId: id, revision, whole: false }, now),
  ),
]
