"use client"

import { useTranslations } from "next-intl"
import { Fragment } from "react"
import { Link } from "@/components/ui/link"
import { Scroller } from "@/components/ui/scroller"
import type { RoomDto } from "@/lib/core/venues/schema"
import { inLanes } from "@/lib/kernel/lanes"
import type { Zone } from "@/lib/kernel/zoned"
import type { RoomEntry } from "@/lib/schedule/bookings/schema"
import { MARGIN } from "./entry-look"
import { GapLink } from "./gap-link"
import { RoomEntryTile } from "./room-entry"
import { gapsOf, hoursOf, within } from "./stretch"
import type { RoomsOfDay } from "./types"
import { useRoomWords } from "./use-room-words"

const LANE = 48
const NAMES = 168

/** The hours shown, and the position of a minute as a share of the width. */
type Sheet = {
  from: number
  to: number
  hours: readonly number[]
  /** The position of the current time; null when it is not shown. */
  now: string | null
  left: (minute: number) => string
  share: (minutes: number) => string
}

function sheetOf({ entries, day, office, zone, now }: RoomsOfDay): Sheet {
  const { from, to } = hoursOf(entries, day.from, office, zone)
  const hours: number[] = []
  for (let minute = from; minute <= to; minute += 60) hours.push(minute)
  const share = (minutes: number) => `${(100 * minutes) / (to - from)}%`
  const left = (minute: number) => share(Math.min(to, Math.max(from, minute)) - from)
  return { from, to, hours, now: now >= from && now < to ? left(now) : null, left, share }
}

/** One day: rooms as rows, time from left to right. Free periods link to the booking form. */
export function RoomDay(board: RoomsOfDay) {
  const t = useTranslations("bookings")
  const { timeAt } = useRoomWords(board.zone)
  const sheet = sheetOf(board)
  return (
    <Scroller label={t("board.dayLabel", { day: board.day.label })} className="rounded-lg border border-line bg-white">
      <div style={{ minWidth: NAMES + Math.max(720, ((sheet.to - sheet.from) / 60) * 62) }}>
        <div className="flex border-line border-b bg-paper-2 text-[13px] text-ink-2">
          <div
            className="sticky left-0 z-20 shrink-0 border-line border-r bg-paper-2 px-3 py-1.5"
            style={{ width: NAMES }}
          >
            {t("board.room")}
          </div>
          <div className="relative flex-1" style={{ height: sheet.now ? 46 : 32 }}>
            {sheet.hours.slice(0, -1).map((minute) => (
              <span key={minute} className="absolute top-1.5 pl-1" style={{ left: sheet.left(minute) }}>
                {timeAt(minute)}
              </span>
            ))}
            {sheet.now ? (
              <span
                className="absolute bottom-0 rounded-sm bg-seal px-1 text-[12px] text-white leading-4"
                style={{ left: sheet.now, transform: "translateX(-50%)" }}
              >
                {t("board.now", { time: timeAt(board.now) })}
              </span>
            ) : null}
          </div>
        </div>
        {board.venues.map((venue) => (
          <Fragment key={venue.id}>
            <div className="border-line border-b bg-paper-2 text-[13px] text-ink-2">
              <span className="sticky left-0 inline-block px-3 py-0.5">{venue.name}</span>
            </div>
            {venue.rooms.map((room) => (
              <RoomRow key={room.id} room={room} board={board} sheet={sheet} />
            ))}
          </Fragment>
        ))}
      </div>
    </Scroller>
  )
}

function RoomRow({ room, board, sheet }: { room: RoomDto; board: RoomsOfDay; sheet: Sheet }) {
  const t = useTranslations("bookings")
  const { entries, day, zone, now, mayBook } = board
  const own = within(
    entries.filter((entry) => entry.roomId === room.id),
    day,
  )
  const { laned, lanes } = inLanes(own)
  const closed = room.openDays === "WORKDAYS" && day.off
  const free = mayBook && room.bookable !== false && !closed ? gapsOf(room, own, day.from, sheet, now, zone) : []
  return (
    <div className="flex border-line-2 border-b last:border-b-0">
      <div
        className="sticky left-0 z-10 shrink-0 border-line border-r bg-white px-3 py-1"
        style={{ width: NAMES, minHeight: LANE }}
      >
        <Link
          href={`/rooms?view=room&room=${room.id}&day=${day.iso}`}
          className="block truncate font-medium text-[14px] text-ink underline decoration-line underline-offset-4"
        >
          {room.name}
        </Link>
        <div className="truncate text-[13px] text-ink-2">
          {t("board.seats", { seats: room.capacity })}
          {room.needsApproval ? ` · ${t("board.needsApproval")}` : ""}
          {room.bookable === false ? ` · ${t("board.notBookable")}` : ""}
        </div>
      </div>
      <div className="relative flex-1" style={{ minHeight: lanes * LANE, background: closed ? "#f4f1ea" : undefined }}>
        {sheet.hours.map((minute) => (
          <span
            key={minute}
            aria-hidden="true"
            className="absolute top-0 h-full border-line-2 border-l"
            style={{ left: sheet.left(minute) }}
          />
        ))}
        {closed && own.length === 0 ? (
          <span className="absolute top-3 left-3 text-[13px] text-ink-2">{t("board.closedToday")}</span>
        ) : null}
        {free.map((gap) => (
          <GapLink
            key={gap.from}
            gap={gap}
            room={room}
            zone={zone}
            dayFrom={day.from}
            className="absolute top-1 bottom-1"
            style={{ left: sheet.left(gap.from), width: sheet.share(gap.to - gap.from) }}
          />
        ))}
        {laned.map(({ item, lane }) => (
          <Entry
            key={`${item.kind}${item.id}`}
            entry={item}
            room={room}
            top={lane * LANE + 3}
            zone={zone}
            sheet={sheet}
          />
        ))}
        {sheet.now ? (
          <span
            aria-hidden="true"
            className="absolute top-0 h-full border-seal border-l"
            style={{ left: sheet.now, pointerEvents: "none" }}
          />
        ) : null}
      </div>
    </div>
  )
}

/** An entry with its set-up and clear-away time. */
function Entry({
  entry,
  room,
  top,
  zone,
  sheet,
}: {
  entry: RoomEntry
  room: RoomDto
  /** Pixels from the top of the row. */
  top: number
  zone: Zone
  sheet: Sheet
}) {
  const place = (from: number, to: number) => ({
    left: sheet.left(from),
    width: `calc(${sheet.left(to)} - ${sheet.left(from)})`,
  })
  const margin = (from: number, to: number) =>
    to > from ? (
      <span
        aria-hidden="true"
        className="absolute"
        style={{ ...place(from, to), top: top + 3, height: LANE - 12, background: MARGIN }}
      />
    ) : null
  return (
    <>
      {margin(entry.from - entry.setUpMinutes, entry.from)}
      {margin(entry.to, entry.to + entry.clearAwayMinutes)}
      <RoomEntryTile
        entry={entry}
        zone={zone}
        room={room.name}
        className="absolute"
        style={{
          left: sheet.left(entry.from),
          width: `calc(${sheet.left(entry.to)} - ${sheet.left(entry.from)} - 1px)`,
          minWidth: 20,
          top,
          height: LANE - 6,
        }}
      />
    </>
  )
}
