import { setTimeout as pause } from "node:timers/promises"
import type { BenchLine } from "../bench/line"
import { residentAtRest } from "../bench/server/processes"
import { postAction } from "../support/post-action"
import type { Bounds } from "./main"
import { type Served, served } from "./served"

/** Rounds until the server has loaded its code, and until V8 has compiled what is often used. Growth counts from the second. */
const LOADED = 40
const COMPILED = 400
/** Between two rounds (milliseconds). */
const PAUSE = 4000
const PAGES = ["", "/people", "/schedule", "/seating", "/publish", "/notices", "/tasks", "/print"]
const PAPERS = ["schedule?format=pdf", "sign-in?format=xlsx", "seat-chart?format=pdf", "name-cards?format=pdf"]

/** One round of an office's day: delegates read, an organiser looks, searches, edits and prints. Returns whether each went well. */
async function round({ ready, product }: Served, personId: string, n: number): Promise<boolean[]> {
  const { eventId, links, seated, cookie } = ready
  const event = `/events/${eventId}`
  const get = async (address: string): Promise<boolean> => {
    const answer = await fetch(product.address + address, {
      headers: { cookie: `${cookie.name}=${cookie.value}` },
      redirect: "manual",
    })
    await answer.arrayBuffer()
    return answer.status === 200
  }
  const edit = { eventId, id: personId, patch: { post: `演练 ${n}` } }
  const meeting = seated[n % seated.length]
  return Promise.all([
    ...Array.from({ length: 10 }, (_, at) => get(links[(10 * n + at) % links.length] ?? "")),
    get(`${links[n % links.length]}/calendar.ics`),
    get(event + PAGES[n % PAGES.length]),
    get(`${event}/seating/${meeting}`),
    get(`/api/search?event=${eventId}&q=${n}`),
    get(`/api${event}/documents/${PAPERS[n % PAPERS.length]}&version=draft&meeting=${meeting}`),
    postAction({ origin: product.address, cookie }, "editCellAction", `${event}/people`, edit).then(
      ({ refused }) => refused === null,
    ),
  ])
}

/** Mixed use for `seconds` (3600 for the full drill): memory at rest before and after. */
export function drill({ seconds }: Bounds): Promise<BenchLine[]> {
  // This client keeps its first cookie.
  process.env.HUIWU_IDLE_MINUTES = String(60 + Math.ceil(seconds / 60))
  return served(async (office) => {
    const [person] = await office.ask(`SELECT id FROM "Participation" ORDER BY id LIMIT 1`)
    const answers: boolean[][] = []
    const next = async () => answers.push(await round(office, String(person?.id), answers.length))
    const restAfter = async (rounds: number) => {
      while (answers.length < rounds) await next()
      return (await residentAtRest(office.product.pid)).own
    }
    const loaded = await restAfter(LOADED)
    const before = await restAfter(COMPILED)
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await pause(PAUSE)) await next()
    const { own: after } = await residentAtRest(office.product.pid)
    const all = answers.flat()
    const note = `${before.toFixed(0)} MB after ${COMPILED} rounds to ${after.toFixed(0)} MB; ${loaded.toFixed(0)} MB after ${LOADED}`
    return [
      {
        name: `Mixed use for ${seconds} s: growth of memory at rest`,
        value: (after / before - 1) * 100,
        unit: "%",
        limit: 5,
        note,
      },
      {
        name: "… requests that failed",
        value: all.filter((ok) => !ok).length,
        unit: "",
        limit: 0,
        note: `of ${all.length}`,
      },
    ]
  })
}
