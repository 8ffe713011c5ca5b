import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave } from "@/lib/core/leave/store/request"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { leaveFields } from "@/lib/core/presence/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { readinessOf } from "@/lib/workflows/publishing/rules/readiness"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { loadAllFindings } from "@/lib/workflows/readiness/queries/stream"
import { writeWaiver } from "@/lib/workflows/readiness/store/waive"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { proposeVersion } from "@/lib/workflows/review/store/submit"
import type { BenchLine } from "./line"
import { done, NOW, type Stage, stage, took } from "./staged-session"

let staged: ReturnType<typeof stage> | undefined
let absences = 0

/** Moves the last meeting by ten minutes, and back. */
async function timeMove({ actor, eventId }: Stage): Promise<number> {
  const move = async (by: number) => {
    const last = await db().meeting.findFirstOrThrow({
      where: { eventId },
      orderBy: [{ endsAt: "desc" }, { id: "asc" }],
    })
    const [from, to] = [last.startsAt, last.endsAt].map((time) => toMinutes(time) + by)
    const moves = [{ meetingId: last.id, revision: last.revision, roomId: last.roomId, from, to }]
    return (await took(async () => done(await editPlan(moveMeetings)(actor, { eventId, moves })))).ms
  }
  return ((await move(10)) + (await move(-10))) / 2
}

/** The staged session was published with problems, which would stop a review. */
async function waiveBlockers({ actor, eventId }: Stage): Promise<void> {
  const { event } = await eventFor(actor, eventId)
  for (const finding of readinessOf(await loadAllFindings(event)).blockers)
    await writeWaiver(db(), actor, event, finding, { reason: "已知", until: "" })
}

/** The next person of the rostrum asks for leave, which is approved, reviewed, submitted, and published by its checker. */
async function timeAbsence({ actor, checker, eventId }: Stage): Promise<Record<"previewed" | "published", number>> {
  const participationId = `3000-deputy-${4 + absences++}`
  const delegate = { kind: "delegate", eventId, participationId, name: "" } as const
  done(await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "住院" }), 1, NOW))
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId } })
  done(await editPlan(decidePresence)(actor, id, { decision: "APPROVED", note: "" }, NOW))
  const choices = previewInput.parse({ eventId })
  const previewed = await took(async () => done(await previewReview(actor, choices, NOW, "zh-CN")))
  const published = await took(async () => {
    const review = { ...choices, shown: previewed.value.shown }
    const { versionId } = done(await proposeVersion(actor, eventId, "", NOW, undefined, review))
    done(await confirmUrgent(checker, versionId, NOW))
  })
  return { previewed: previewed.ms, published: published.ms }
}

export async function bench(): Promise<BenchLine[]> {
  staged ??= stage()
  const { large } = await staged
  await waiveBlockers(large)
  const moved = await timeMove(large)
  const { previewed, published } = await timeAbsence(large)
  const note = "3,000 people, 120 meetings"
  return [
    { name: "A meeting moved in the draft", value: moved, unit: "ms", limit: 300, note },
    { name: "Review of one absence", value: previewed, unit: "ms", limit: 300, note },
    { name: "That absence submitted and published", value: published, unit: "ms", limit: 1000, note },
  ]
}
