import { productRoot } from "@/lib/platform/root"
import { said } from "../support/crash"
import { checkOutBaseline, runIn } from "./baseline/checkout"
import type { PublishingTimes } from "./baseline/run-publishing"
import type { BenchLine } from "./line"

/** Release 0.6.0, which stored each person's schedule and worded every mail under the event's lock. */
const RELEASE = "53e9b87aa"

/** `limit`: in empty pages. `growth`: the limit against a conference of a tenth of the size. */
const FIGURES = [
  { key: "review", name: "First review", limit: 70, growth: 5 },
  { key: "publish", name: "First publication", limit: 70, growth: 5 },
  { key: "moveReview", name: "Review of the keynote's move", limit: 70 },
  { key: "move", name: "Publishing the keynote's move", limit: 45, growth: 4 },
  { key: "page", name: "A personal page after it", limit: 5, growth: 3 },
  { key: "reply", name: "A reply while mails are worded", limit: 20 },
] as const

async function measure(root: string, size: string): Promise<PublishingTimes> {
  const run = runIn(root, "run-publishing.ts", [size])
  run.child.stderr?.pipe(process.stderr)
  const [, json = ""] = await said(run, /^times (.*)\n/m)
  await run.ended
  return JSON.parse(json)
}

/** Publishing a conference of 3,000 people and 200 sessions, and a congress of 3,000 without channels, beside release 0.6.0. */
export async function bench(): Promise<BenchLine[]> {
  const [own, release] = [productRoot(), checkOutBaseline(RELEASE)]
  const [small, large, congress] = [
    await measure(own, "300"),
    await measure(own, "3000"),
    await measure(own, "congress"),
  ]
  const [before, congressBefore] = [await measure(release, "3000"), await measure(release, "congress")]
  const inPages = (name: string, ms: number, earlier: number, limit: number): BenchLine => {
    const note = `${ms.toFixed(0)} ms; 0.6.0 ${earlier.toFixed(0)} ms; an empty page ${large.empty.toFixed(0)} ms`
    return { name: `${name}, in empty pages`, value: ms / large.empty, unit: "×", limit, note }
  }
  return [
    ...FIGURES.flatMap(({ key, name, limit, growth }): BenchLine[] => [
      inPages(name, large[key], before[key], limit),
      ...(growth ? [{ name: `${name}, against 300`, value: large[key] / small[key], unit: "×", limit: growth }] : []),
    ]),
    inPages("A congress's first publication", congress.publish, congressBefore.publish, 70),
    inPages("A congress's moved plenary", congress.move, congressBefore.move, 45),
    {
      name: "Memory at the peak",
      value: large.memory,
      unit: "MB",
      limit: 1000,
      note: `0.6.0 ${before.memory.toFixed(0)} MB`,
    },
  ]
}
