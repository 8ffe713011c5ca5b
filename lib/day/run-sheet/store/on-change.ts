import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { OnChange } from "@/lib/core/contracts/change"
import { passingRoles, preferring, staffAmong } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { type RunContent, runContent } from "../schema"

const say = wordsOf("runSheet")
const ofCrew = wordsOf("live")

/** A sheet with other people. `place` names where each stands: "chair", "step …", "crew …", "backup …", "cue …", "waiting …". */
const withPeople = (sheet: RunContent, put: (place: string, id: string | null) => string | null): RunContent => ({
  ...sheet,
  chairId: put("chair", sheet.chairId),
  steps: sheet.steps.map((step) => ({
    ...step,
    whoId: put(`step ${step.id}`, step.whoId),
    cues: step.cues.map((cue, at) => ({ ...cue, personId: put(`cue ${step.id} ${at}`, cue.personId) })),
  })),
  crew: sheet.crew.map((line) => ({
    ...line,
    personId: put(`crew ${line.post}`, line.personId),
    backupId: put(`backup ${line.post}`, line.backupId),
  })),
  waiting: sheet.waiting.map((line, at) => ({ ...line, personId: put(`waiting ${at}`, line.personId) })),
})

function placesOf(sheet: RunContent, personId: string): string[] {
  const places: string[] = []
  withPeople(sheet, (place, id) => {
    if (id === personId) places.push(place)
    return id
  })
  return places
}

/**
 * All that somebody does in one sheet passes to one successor; the memo lists its places. Work goes to the backup of their post
 * or to other staff. Steps and the chair are left empty, which means whoever speaks or chairs by the schedule.
 */
const parts = passingRoles({
  title: () => say((t) => t("title")),
  page: "run-sheets",
  async holders({ event, before }, tx) {
    const sheets = JSON.stringify(await tx.runSheet.findMany({ where: { meeting: { eventId: event.id } } }))
    return before.participants.map(({ id }) => id).filter((id) => sheets.includes(id))
  },
  async held({ person, covers, others }, { event, before, now }, tx) {
    const rows = await tx.runSheet.findMany({ where: { meeting: { eventId: event.id } } })
    return before.meetings.flatMap((meeting) => {
      const row = rows.find(({ meetingId }) => meetingId === meeting.id)
      if (!row || meeting.cancelled || (meeting.to ?? Infinity) <= toMinutes(now) || !covers(meeting)) return []
      const sheet = runContent.parse(row.content)
      const places = placesOf(sheet, person.id)
      if (places.length === 0) return []
      const post = sheet.crew.find(({ personId }) => personId === person.id)
      const works = places.some((place) => /^(crew|cue|waiting)/.test(place))
      const people = person.category === "STAFF" || works ? staffAmong(others(meeting), person) : others(meeting)
      const free = people.filter(({ id }) => sheet.crew.every(({ personId }) => personId !== id))
      const name = post
        ? ofCrew((t) => `${meeting.title} · ${t(`posts.${post.post}`)}`)
        : say((t) => t("onChange.role", { title: meeting.title }))
      const successors = preferring(people, [post?.backupId, ...free.map(({ id }) => id)])
      return {
        key: meeting.id,
        meetingId: meeting.id,
        name,
        successors,
        further: others(meeting),
        empty: works ? undefined : ("usual" as const),
        memo: places,
      }
    })
  },
  async pass({ tx, actor, event }, { key: meetingId, from, to, memo }) {
    const row = await tx.runSheet.findUnique({
      where: { meetingId },
      include: { meeting: { select: { title: true } } },
    })
    if (!row) return accept(false)
    const places = z.array(z.string()).parse(memo)
    const sheet = runContent.parse(row.content)
    const content = withPeople(sheet, (place, id) =>
      places.includes(place) && id === (from?.id ?? null) ? (to?.id ?? null) : id,
    )
    if (isSame(content, sheet)) return accept(false)
    await tx.runSheet.update({ where: { meetingId }, data: { content, revision: { increment: 1 } } })
    const subject = { kind: "meeting", id: meetingId, title: row.meeting.title }
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "script.update",
      subject,
      before: { ownerId: from?.id ?? null },
      after: { ownerId: to?.id ?? null },
    })
    return accept(true)
  },
})

export const onChange = { parts } satisfies OnChange
