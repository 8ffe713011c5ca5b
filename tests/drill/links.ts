import { setTimeout as pause } from "node:timers/promises"
import type { BenchLine } from "../bench/line"
import { middleOf } from "../bench/timed"
import { postAction } from "../support/post-action"
import type { Bounds } from "./main"
import { served, timed, within } from "./served"

/** Between two looks at one's page (milliseconds). */
const PAUSE = 5000

/** `times` delegates open their links, each every few seconds, while an organiser adds meetings. */
export const drill = ({ seconds, times: delegates }: Bounds): Promise<BenchLine[]> =>
  served(async ({ ready, product, ask }) => {
    const { links, eventId, cookie } = ready
    const [event] = await ask(`SELECT "startsOn"::text AS day FROM "Event" WHERE id = '${eventId}'`)
    const edit = (turn: number) => {
      const day = String(event?.day).slice(0, 10)
      const input = { eventId, title: `演练 ${turn}`, kind: "OTHER", day, from: "06:00", to: "06:10" }
      return postAction(
        { origin: product.address, cookie },
        "createMeetingAction",
        `/events/${eventId}/schedule`,
        input,
      )
    }
    // After an edit the browser fetches the numbers of the menu and the findings below the board.
    const numbers = () =>
      Promise.all(
        ["menu", "findings"].map(async (name) => {
          const headers = { cookie: `${cookie.name}=${cookie.value}` }
          const answer = await fetch(`${product.address}/api/background/${name}?event=${eventId}`, { headers })
          if (!answer.ok) throw new Error(`${name}: ${answer.status}`)
          await answer.text()
        }),
      )
    // A server that has just started compiles its first pages.
    for (const link of links) await fetch(product.address + link).then((answer) => answer.text())
    for (let turn = -5; turn < 0; turn++) await edit(turn).then(numbers)
    const alone = await middleOf(5, () => edit(-6))
    const pages: number[] = []
    const edits: number[] = []
    const later: number[] = []
    const refused = new Set<string>()
    let failed = 0
    const end = Date.now() + seconds * 1000
    const delegate = async (_: unknown, index: number): Promise<void> => {
      await pause(((index * 7919) % delegates) * (PAUSE / delegates))
      while (Date.now() < end) {
        const { ms, value } = await timed(async () => {
          const answer = await fetch(product.address + (links[index % links.length] ?? "/"))
          await answer.text()
          return answer.status
        })
        pages.push(ms)
        if (value !== 200) failed += 1
        await pause(PAUSE)
      }
    }
    const organiser = async (): Promise<void> => {
      for (let turn = 0; Date.now() < end; turn++) {
        const { ms, value } = await timed(() => edit(turn))
        edits.push(ms)
        if (value.refused !== null) refused.add(`${value.status} ${value.refused}`)
        const [counted] = await Promise.all([timed(numbers), pause(500)])
        later.push(counted.ms)
      }
    }
    await Promise.all([organiser(), ...Array.from({ length: delegates }, delegate)])
    const note = `${pages.length} pages, p50 ${within(pages, 0.5).toFixed(0)} ms`
    const told =
      refused.size > 0
        ? `refused: ${[...refused].join(", ")}`
        : `${edits.length} edits, p50 ${within(edits, 0.5).toFixed(0)} ms; without delegates ${alone.toFixed(0)} ms`
    return [
      {
        name: `${delegates} delegates open their links: p95`,
        value: within(pages, 0.95),
        unit: "ms",
        limit: 1000,
        note,
      },
      { name: "… pages that failed", value: failed, unit: "", limit: 0 },
      { name: "… an organiser's edit meanwhile: p95", value: within(edits, 0.95), unit: "ms", limit: 500, note: told },
      { name: "… the numbers of the menu, after the edit: p95", value: within(later, 0.95), unit: "ms", limit: 2000 },
    ]
  })
