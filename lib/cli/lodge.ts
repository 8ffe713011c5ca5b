import { z } from "zod"
import { allocate } from "@/lib/logistics/lodging/rules/allocate"
import { explainer } from "@/lib/logistics/lodging/rules/explain"
import { shortagesOf } from "@/lib/logistics/lodging/rules/fit"
import { lodgingWords } from "@/lib/logistics/lodging/rules/words"
import { wordsFor } from "@/lib/platform/messages"
import { noAsides, sayAsides } from "./files/asides"
import { guestsIn, roomsIn, withEarlierRooms } from "./lodge/read"
import { flagOption, listOption, plainCommand } from "./plain-command"

const USAGE = "huiwu lodge --rooms F --guests F [--previous RESULT.json] [--answer KEY=LETTER] [--json] [--lang en]"

const options = z.object({
  rooms: z.string(),
  guests: z.string(),
  previous: z.string().optional(),
  answer: listOption,
  json: flagOption,
})

/** Allocates hotel rooms from two tables. Exit 0 all are lodged, 1 not all, 2 bad input (one sentence). */
export const run = plainCommand(USAGE, options, async (asked, locale) => {
  const asides = noAsides()
  const reading = { answers: asked.answer, asides, locale }
  const rooms = await roomsIn(asked.rooms, reading)
  const listed = await guestsIn(asked.guests, reading)
  const guests = asked.previous === undefined ? listed : withEarlierRooms(asked.previous, listed, rooms, locale)
  sayAsides(asides, locale)
  const t = wordsFor(locale, "lodging")
  const words = lodgingWords(t, locale)
  const allocation = allocate(guests, rooms)
  const shortages = shortagesOf(guests, rooms, allocation)
  const roomOf = new Map(rooms.map((room) => [room.id, room]))
  const lodged = guests.flatMap((guest) => {
    const room = roomOf.get(allocation.get(guest.id) ?? "")
    return room
      ? { ...guest, roomId: room.id, room, moved: guest.roomId !== undefined && guest.roomId !== room.id }
      : []
  })
  const unplaced = guests.flatMap(({ id, name }) => {
    const shortage = shortages.get(id)
    return shortage ? { name, because: words.shortage(shortage) } : []
  })
  if (asked.json) {
    const stays = lodged.map(({ name, room }) => ({ name, hotel: room.hotel, room: room.number }))
    console.log(JSON.stringify({ stays, unplaced }, null, 2))
  } else {
    const explain = explainer(lodged, rooms, (id) => guests[Number(id)]?.name ?? "")
    const lines = [
      ...lodged.map((guest) => [
        guest.name,
        guest.room.hotel,
        guest.room.number,
        words.nights(guest),
        words.reasons(explain(guest)),
      ]),
      ...unplaced.map(({ name, because }) => [name, t("waiting"), because]),
    ]
    const counts = { people: lodged.length, rooms: new Set(allocation.values()).size, left: unplaced.length }
    const summary = t("proposal.summary", { ...counts, moved: lodged.filter(({ moved }) => moved).length })
    console.log([...lines.map((cells) => cells.join("\t")), summary].join("\n"))
  }
  return unplaced.length > 0 ? 1 : 0
})
