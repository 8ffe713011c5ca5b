import type { BenchLine } from "../bench/line"
import type { Sender } from "../support/post-action"
import { postAction } from "../support/post-action"
import { signedInClerks } from "../support/sessions"
import type { Bounds } from "./main"
import { served, timed, within } from "./served"

const CLIENTS = 64
const ROOMS = 5
const DAY = 86_400_000

/** 64 people book five rooms at once, two of them always the same hour. */
export const drill = ({ seconds }: Bounds): Promise<BenchLine[]> =>
  served(async ({ product, ask }) => {
    const rooms = await ask(`SELECT id FROM "Room" ORDER BY id LIMIT ${ROOMS}`)
    const cookies = await signedInClerks(CLIENTS, ask)
    const answers = new Map<string, number>()
    const times: number[] = []
    const end = Date.now() + seconds * 1000
    const client = async (cookie: Sender["cookie"], index: number): Promise<void> => {
      for (let turn = 0; Date.now() < end; turn++) {
        const slot = turn * (CLIENTS / 2) + (index >> 1)
        const hour = 8 + (slot % 10)
        const input = {
          roomId: rooms[slot % ROOMS]?.id,
          title: `演练 ${index}`,
          day: new Date(Date.now() + (1 + (Math.floor(slot / 50) % 25)) * DAY).toISOString().slice(0, 10),
          from: `${String(hour).padStart(2, "0")}:00`,
          to: `${String(hour).padStart(2, "0")}:50`,
        }
        const { ms, value } = await timed(() =>
          postAction({ origin: product.address, cookie }, "createBookingAction", "/rooms/new", input),
        )
        times.push(ms)
        const told =
          value.status >= 500 ? "error" : value.refused === undefined ? "untold" : (value.refused ?? "booked")
        answers.set(told, (answers.get(told) ?? 0) + 1)
      }
    }
    await Promise.all(cookies.map(client))
    const [overlaps] = await ask(`SELECT count(*)::int AS n FROM "Occupancy" a JOIN "Occupancy" b ON a.id < b.id
      AND a."subjectKind" = b."subjectKind" AND a."subjectId" = b."subjectId" AND a.exclusive AND b.exclusive
      AND a."from" < b."to" AND b."from" < a."to"`)
    const [deadlocks] = await ask("SELECT deadlocks::int AS n FROM pg_stat_database WHERE datname = current_database()")
    const [written] = await ask(`SELECT count(*)::int AS n FROM "Booking" WHERE title LIKE '演练%'`)
    const count = (name: string): number => answers.get(name) ?? 0
    const none = { unit: "", limit: 0 }
    const note = [...answers].map(([told, n]) => `${told} ${n}`).join(", ")
    return [
      { name: `${CLIENTS} clients on ${ROOMS} rooms: double bookings`, value: Number(overlaps?.n), ...none, note },
      { name: "… deadlocks", value: Number(deadlocks?.n), ...none },
      { name: "… errors of the server", value: count("error"), ...none },
      { name: "… clients that were told nothing", value: count("untold"), ...none },
      {
        name: "… bookings told and not written, or written and not told",
        value: Math.abs(Number(written?.n) - count("booked")),
        ...none,
      },
      {
        name: "… one booking: p95",
        value: within(times, 0.95),
        unit: "ms",
        limit: 2000,
        note: `${times.length} asked in ${seconds} s`,
      },
    ]
  })
