import { writeAudit } from "@/lib/core/audit/store"
import type { Told, Writing } from "@/lib/core/contracts/change"
import { actorId } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { keptPlansFormat } from "@/lib/seating/schema/kept-plan"
import { writeWaiver } from "@/lib/workflows/readiness/store/waive"
import type { WorkedOut } from "../queries/work-out"
import { type Cause, recordOf } from "../rules/record"
import { resolveId } from "../rules/suppose"
import { type ChangeRecord, recordFormat } from "../schema/record"
import { applyAnswers, storedOwnParts } from "./answers"
import type { Written } from "./write-people"
import { takeSeatsAlong } from "./write-places"
import { writeSeats } from "./write-seats"

type Happened = Pick<ChangeRecord, "hadBlockers"> & {
  readonly cause: Cause
  readonly people: Written
  /** The result of `watchArrangements`. */
  readonly differences: () => Promise<Told[]>
}

/** Writes the seats, roles and work that follow from a change whose own rows are written, and records it. Returns the record's id. */
export async function applyConsequences(
  writing: Writing,
  worked: WorkedOut,
  { cause, people, differences, hadBlockers }: Happened,
): Promise<Outcome<string>> {
  const { tx, actor, event, now } = writing
  const places = await takeSeatsAlong(tx, actor, event.id, worked)
  if (!places.ok) return places
  const applying = { ...writing, idOf: (id: string): string => resolveId(id, people) }
  const first = await applyAnswers(applying, worked.beforeSeats)
  if (!first.ok) return first
  const seats = await writeSeats(tx, actor, event.id, worked, people.newcomerId, people.furtherIds)
  if (!seats.ok) return seats
  const reason = wordsFor(officeLocale(), "lateChange")("problems.waiver")
  for (const finding of worked.excused) await writeWaiver(tx, actor, event, finding, { reason, until: "" })
  const rest = await applyAnswers(applying, worked.afterSeats)
  if (!rest.ok) return rest
  const answers = [...storedOwnParts(worked.lines.answers), ...first.value.answers, ...rest.value.answers]
  const remarks = [...first.value.told, ...rest.value.told, ...(await differences())]
  const { planMarks, before: plansBefore } = places.value
  const { id } = await tx.lateChange.create({
    data: {
      eventId: event.id,
      subjectName: worked.subject.name,
      record: recordFormat.freeze(
        recordOf(cause, worked, { ...people, hadBlockers, planMarks, answers, told: remarks }),
      ),
      before: plansBefore.length === 0 ? undefined : keptPlansFormat.freeze({ plans: [...plansBefore] }),
      at: now,
      byId: actorId(actor),
      byName: actor.name,
    },
    select: { id: true },
  })
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "change.confirm",
    subject: { kind: "change", id, title: worked.subject.name },
    after: { what: cause.what, meetings: worked.lines.meetings.map(({ title }) => title) },
  })
  return accept(id)
}
