import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { db } from "@/lib/platform/db"
import { readablePaper } from "../store/day/materials/papers"
import { accepted } from "../store/workflows/publishing/flow"
import { freePort } from "../support/free-port"
import { largeEvent } from "../support/large-event"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"
import { load } from "./server/load"
import { startProduct } from "./server/start"

const READERS = 300

/** Deputies who all turn to the same page of a paper at the same instant, each for a picture with their own name. */
export async function bench(): Promise<BenchLine[]> {
  const { data, made: pictures } = await prepared(async (actor) => {
    const { eventId } = await largeEvent(actor, { people: READERS, delegations: 10, meetings: 3, seated: 0 })
    const materialId = await readablePaper(actor, { eventId, form: "screen" }, new Date())
    const ids = (await db().participation.findMany({ where: { eventId } })).map(({ id }) => id)
    return accepted(await linkTokensFor(actor, eventId, ids)).map(
      ({ path }) => `${path}/materials/${materialId}/picture`,
    )
  })
  const product = await startProduct(data, await freePort())
  try {
    const turnTo = (page: number, atOnce: number) =>
      load(
        product.address,
        pictures.map((path) => `${path}?page=${page}`),
        READERS,
        atOnce,
      )
    const opening = await turnTo(1, READERS)
    const all = await turnTo(2, READERS)
    const some = await turnTo(2, 50)
    const note = `p50 ${all.p50.toFixed(0)} ms, ${all.bytes.toFixed(0)} bytes; fifty at a time p95 ${some.p95.toFixed(0)} ms; first page after a start p95 ${opening.p95.toFixed(0)} ms`
    return [ms(`${READERS} readers turn to one page at once: p95`, all.p95, 500, note)]
  } finally {
    await product.stop()
  }
}
