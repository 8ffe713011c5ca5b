import type { z } from "zod"
import type { Actor } from "@/lib/kernel/actor"
import { fenOf } from "@/lib/kernel/money"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { BillLine } from "../schema"
import type { saveBillInput } from "../schema/inputs"
import { auditLodging, inLodging } from "./open"

const totalsOf = (lines: readonly BillLine[]) => ({
  rooms: lines.reduce((sum, { rooms }) => sum + rooms, 0),
  hotelBill: lines.reduce((sum, { fen }) => sum + fen, 0) / 100,
})

/** Enters a hotel's whole bill. Refusals: no_such_hotel, room_price_wrong, bill_line_incomplete, bill_night_twice. */
export const saveBill = (actor: Actor, { eventId, hotelId, lines }: z.output<typeof saveBillInput>, now: Date) =>
  inLodging<null>(actor, eventId, now, async (open) => {
    const hotel = open.lodging.hotels.find(({ id }) => id === hotelId)
    if (!hotel) return refuse({ code: "no_such_hotel" })
    const data: BillLine[] = []
    for (const [at, { night, rooms, amount }] of lines.entries()) {
      if (rooms === undefined && amount === "") continue
      const missing = night === "" ? "night" : amount === "" ? "amount" : "rooms"
      if (night === "" || amount === "" || rooms === undefined)
        return refuse({ code: "bill_line_incomplete", input: `lines.${at}.${missing}` })
      const fen = fenOf(amount)
      if (fen === null || fen < 0) return refuse({ code: "room_price_wrong", input: `lines.${at}.amount` })
      if (data.some((line) => line.night === night))
        return refuse({ code: "bill_night_twice", input: `lines.${at}.night` })
      data.push({ hotelId, night, rooms, fen })
    }
    await open.tx.hotelBillLine.deleteMany({ where: { hotelId } })
    await open.tx.hotelBillLine.createMany({ data })
    const before = totalsOf(open.lodging.bill.filter((line) => line.hotelId === hotelId))
    await auditLodging(open, "lodging.bill", hotel.name, {
      before,
      after: { ...totalsOf(data), _part: `bill ${hotel.id}`, _unlisted: true },
    })
    return accept(null)
  })
