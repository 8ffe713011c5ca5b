import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { OnChange, Responder, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { readPlan } from "@/lib/core/meetings/queries/known-plan"
import { listed } from "@/lib/kernel/listed"
import { accept } from "@/lib/kernel/outcome"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { letterPageData, lettersOf } from "../queries"
import { changesBetween } from "../rules/changes"
import { draftedLetter } from "../rules/draft"
import { letterContent } from "../schema"
import { letterRecord, writeDraft } from "./letters"

const say = wordsOf("letters")

const place = z.object({
  id: z.string(),
  from: z.number().nullable(),
  to: z.number().nullable(),
  roomId: z.string().nullable(),
  cancelled: z.boolean().default(false),
})
type Place = z.output<typeof place>
/** The drafted letter, and where its meetings were before. Null: none was drafted. */
const keptDraft = z.object({ letterId: z.string(), was: z.array(place) }).nullable()

/** Drafts the 变更通知 for meetings that go from some places to others. Meetings that a list lacks are as stored. */
async function draftChange({ tx, actor, event }: Writing, was: readonly Place[], is: readonly Place[]) {
  const read = await readPlan(event, tx)
  const { ground, letters } = await letterPageData(event, tx)
  const placed = (places: readonly Place[]) =>
    read.meetings.map((meeting) => ({ ...meeting, ...places.find(({ id }) => id === meeting.id) }))
  const rooms = ground.plan.rooms.map((room) => ({ ...room, address: "" }))
  const version = async (places: readonly Place[]) => {
    const meetings = placed(places).filter(({ id }) => [...was, ...is].some((moved) => moved.id === id))
    return { meetings: (await draftPlan(tx, event, { ...read, meetings })).meetings, rooms }
  }
  const changed = changesBetween(await version(was), await version(is), null, event.zone)
  const after = { ...ground, plan: { ...ground.plan, meetings: placed(is) } }
  return writeDraft(tx, actor, { ground, letters }, { ...draftedLetter("change", null, after), ...changed })
}

/** A paper that has been sent cannot change, so a notice of change is drafted. It goes out once somebody has signed and sent it. */
const notice: Responder = {
  title: () => say((t) => t("onChange.title")),
  page: "notices/letters",
  async answer({ event, before, moved, chosen }, tx) {
    const was = before.meetings
      .filter(({ id }) => moved.some((meeting) => meeting.id === id))
      .map((meeting) => place.parse(meeting))
    const numbers = (await lettersOf(event, before.meetings, tx))
      .filter(
        ({ sentAt, meetingId }) => sentAt !== null && (meetingId === null || was.some(({ id }) => id === meetingId)),
      )
      .map(({ number }) => number)
    if (numbers.length === 0) return { lines: [] }
    const ticked = chosen("draft") !== ""
    return {
      lines: [
        { key: "draft", ticked, words: say((t, locale) => t("onChange.draft", { numbers: listed(numbers, locale) })) },
      ],
      async apply(applying) {
        const drafted = ticked ? await draftChange(applying, was, []) : null
        return drafted?.ok ? accept({ ...drafted.value, was }) : (drafted ?? accept(null))
      },
    }
  },
  async undo(undoing, stored) {
    const kept = keptDraft.parse(stored)
    const letter = kept && (await undoing.tx.letter.findUnique({ where: { id: kept.letterId }, omit: { paper: true } }))
    if (!kept || !letter) return accept({ lines: [] })
    const lines = [{ key: "draft", words: say((t) => t(letter.noticeId ? "onChange.again" : "onChange.dropped")) }]
    if (letter.noticeId) {
      const drafted = await draftChange(undoing, [], kept.was)
      return drafted.ok ? accept({ lines, kept: { ...drafted.value, was: [] } }) : drafted
    }
    const { tx, actor, event } = undoing
    await tx.letter.delete({ where: { id: letter.id }, select: { id: true } })
    const record = letterRecord(event.id, "letter.delete", { ...letterContent.parse(letter.content), id: letter.id })
    await writeAudit(tx, actor, { ...record, before: { number: letter.number } })
    return accept({ lines })
  },
  async progress(stored, tx) {
    const kept = keptDraft.parse(stored)
    const letter = kept && (await tx.letter.findUnique({ where: { id: kept.letterId }, select: { noticeId: true } }))
    return letter ? [{ key: "letter", words: say((t) => t("onChange.send")), done: letter.noticeId !== null }] : []
  },
}

export const onChange = { notice } satisfies OnChange
