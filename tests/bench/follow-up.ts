import type { ImportInput } from "@/lib/core/imports/queries/plan"
import { previewLedger } from "@/lib/follow-up/follow-up/queries/import"
import { ledgerPage } from "@/lib/follow-up/follow-up/queries/pages"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { draftCircular } from "@/lib/follow-up/follow-up/store/circulars"
import { importLedger } from "@/lib/follow-up/follow-up/store/import"
import { printItemPaper } from "@/lib/follow-up/follow-up/store/papers"
import type { UserActor } from "@/lib/kernel/actor"
import { dayAfter } from "@/lib/kernel/when/days"
import { db } from "@/lib/platform/db"
import { accepted } from "../store/workflows/publishing/flow"
import { type BenchLine, ms } from "./line"
import { prepared } from "./prepared"
import { middleOf } from "./timed"

const TODAY = "2025-12-30"
const NOW = new Date(`${TODAY}T02:00:00Z`)
/** The items that are open, in both ledgers. */
const OPEN = 46

/** A file of the items from `first` to `last` of 20,000, which go back ten years from today. */
function ledgerOf(first: number, last: number): ImportInput {
  const rows = Array.from({ length: last - first }, (_, at) => {
    const index = first + at
    const handedOn = dayAfter(TODAY, -20 - Math.floor(index / 5.48))
    const doneOn = index < OPEN ? "" : dayAfter(handedOn, 8 + (index % 12))
    return [
      `事项${index}`,
      `单位${index % 60}`,
      handedOn,
      dayAfter(handedOn, 16 + (index % 9)),
      doneOn,
      "已按要求安排，正在推进",
    ].join()
  })
  const bytes = new TextEncoder().encode(["督办事项,承办单位,交办日期,期限,办结日期,进展情况", ...rows].join("\n"))
  return { file: { name: "台账.csv", bytes }, answers: {} }
}

async function importItems(actor: UserActor, first: number, last: number): Promise<void> {
  const input = ledgerOf(first, last)
  accepted(
    await importLedger(actor, { ...input, digest: accepted(await previewLedger(actor, input, NOW)).digest }, NOW),
  )
  await db().$executeRaw`VACUUM ANALYZE`
}

/** The ledger of a young office and of one with ten years behind it, and the circular at the end of a year. */
export async function bench(): Promise<BenchLine[]> {
  const { made } = await prepared(async (actor) => {
    const page = (view: object) => middleOf(21, () => ledgerPage(actor, ledgerView.parse(view), NOW))
    const previewOf = (input: ImportInput) => middleOf(3, async () => accepted(await previewLedger(actor, input, NOW)))
    const short = await previewOf(ledgerOf(0, 5000))
    const long = await previewOf(ledgerOf(0, 19_999))
    await importItems(actor, 0, 80)
    await page({})
    const young = await page({})
    await importItems(actor, 80, 20_000)
    const old = await page({})
    const month = TODAY.slice(0, 7)
    accepted(await draftCircular(actor, { month }, NOW))
    // Each run has a date of its own, so that no PDF is kept from the run before.
    let now = NOW
    const circular = await middleOf(
      5,
      async () => accepted(await printItemPaper(actor, { paper: "circular", id: month, format: "pdf" }, { now })),
      (run) => {
        now = new Date(NOW.getTime() + run * 86_400_000)
      },
    )
    return [
      ms("Preview of a ledger of 5,000 rows", short, 1000),
      { name: "Preview of a ledger of 20,000 rows against 5,000", value: long / short, unit: "×", limit: 5 },
      ms("Follow-up ledger of 20,000, queries", old, 250),
      { name: "Follow-up ledger of 20,000 against one of 80", value: old / young, unit: "×", limit: 1.3 },
      ms("Follow-up ledger of 20,000, queries: items that have ended", await page({ view: "ended" }), 250),
      ms("Follow-up ledger of 20,000, queries: search", await page({ q: "事项19" }), 250),
      ms("Circular from a ledger of 20,000, as PDF", circular, 1000),
    ]
  })
  return made
}
