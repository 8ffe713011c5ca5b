import { eventFor } from "@/lib/core/events/queries/access"
import { workOut } from "@/lib/workflows/late-change/queries/work-out"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { confirmChange } from "@/lib/workflows/late-change/store/confirm"
import { printChange } from "@/lib/workflows/late-change/store/papers"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import type { BenchLine } from "./line"
import { done, NOW, type Stage, stage, took } from "./staged-session"

let staged: ReturnType<typeof stage> | undefined

/** Somebody of the rostrum is away for the whole session: found out, written, published, printed, and taken back. */
async function timeChange({
  actor,
  checker,
  eventId,
  who,
}: Stage): Promise<Record<"found" | "written" | "printed", number>> {
  const access = await eventFor(actor, eventId)
  if (!access) throw new Error("no event")
  const happened = { what: "leave", who, scope: "event", reason: "住院", approvedBy: "李秋实" }
  const input = changeInput.parse({ eventId, happened })
  const found = await took(() => workOut(access.event, input, NOW))
  const { shown = "" } = found.value ?? {}
  const written = await took(async () => {
    const { changeId, versionId } = done(await confirmChange(actor, { ...input, shown, publish: true, ahead: "" }, NOW))
    done(await confirmUrgent(checker, versionId ?? "", NOW))
    return changeId
  })
  const changeId = written.value
  const printed = await took(() => printChange(actor, { eventId, changeId }, { now: NOW, locale: "zh-CN" }))
  done(printed.value)
  const undone = done(await undoChange(actor, { eventId, changeId }, NOW))
  done(await confirmUrgent(checker, undone.versionId ?? "", NOW))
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
    { name: "Late change worked out", value: large.found, unit: "ms", limit: 300, note },
    { name: "Late change written and published", value: large.written, unit: "ms", limit: 1000, note },
    ratio("Its preview: 3,000 people against 300", "found"),
    ratio("Its publishing: 3,000 people against 300", "written"),
    { name: "All its papers in one PDF", value: large.printed, unit: "ms", limit: 1000, note },
  ]
}
