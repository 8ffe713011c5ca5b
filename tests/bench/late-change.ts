import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { reportChange } from "@/lib/workflows/late-change/store/report"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import type { BenchLine } from "./line"
import { done, NOW, type Stage, stage, took } from "./staged-session"

let staged: ReturnType<typeof stage> | undefined

/** Somebody of the rostrum is away for the whole session: saved, arranged, published, printed, and taken back. */
async function timeChange({
  actor,
  checker,
  eventId,
  who,
}: Stage): Promise<Record<"found" | "written" | "printed", number>> {
  const happened = { what: "leave", who, scope: "event", reason: "住院", approvedBy: "李秋实" }
  const found = await took(() => editPlan(reportChange)(actor, changeInput.parse({ eventId, happened }), NOW))
  const { changeId } = done(found.value)
  const publish = async (): Promise<unknown> =>
    done(await confirmUrgent(checker, done(await proposeVersion(actor, eventId, "", NOW)).versionId, NOW))
  const written = await took(publish)
  const printed = await took(() => printChange(actor, { eventId, changeId }, { now: NOW, locale: "zh-CN" }))
  done(printed.value)
  done(await editPlan(undoChange)(actor, { eventId, changeId }, NOW))
  await publish()
  return { found: found.ms, written: written.ms, printed: printed.ms }
}

export async function bench(): Promise<BenchLine[]> {
  staged ??= stage()
  const sessions = await staged
  const large = await timeChange(sessions.large)
  const small = await timeChange(sessions.small)
  const ratio = (name: string, phase: "found" | "written"): BenchLine => ({
    name,
    value: large[phase] / small[phase],
    unit: "×",
    limit: 3,
    note: `${Math.round(small[phase])} ms among 300`,
  })
  const note = "3,000 people, 120 meetings"
  return [
    { name: "Late change saved", value: large.found, unit: "ms", limit: 300, note },
    { name: "Late change arranged and published", value: large.written, unit: "ms", limit: 1000, note },
    ratio("Its saving: 3,000 people against 300", "found"),
    ratio("Its publishing: 3,000 people against 300", "written"),
    { name: "All its papers in one PDF", value: large.printed, unit: "ms", limit: 1000, note },
  ]
}
