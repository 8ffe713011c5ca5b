import { authorsOf } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { openDraft } from "@/lib/core/events/store/draft"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import { frozenPlan, latestPublished } from "@/lib/session/itineraries/queries/versions"
import { isAsPublished } from "@/lib/session/itineraries/rules/published-place"
import { loadUnpublishedReturns } from "@/lib/workflows/publishing/queries/missed-on-leave"
import { absencesOnlyIn } from "@/lib/workflows/publishing/rules/leave"
import { withLateChanges } from "@/lib/workflows/publishing/rules/limited"
import { readinessOf } from "@/lib/workflows/publishing/rules/readiness"
import { writeProposal } from "@/lib/workflows/publishing/store/propose"
import { draftFindings, scheduleFindings } from "@/lib/workflows/readiness/queries/stream"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { passProposal } from "@/lib/workflows/small-meetings/store/announce"
import { unpublishedRecords } from "../queries/unpublished"
import { arisen, comesOfPlace, type FindingPlace } from "../rules/problems"
import { touchedBy } from "../rules/record"
import type { ChangeRecord } from "../schema/record"

/** The draft as it was before a late change. `blockers`: the problems that stood in the way. */
export type OpenedForChange = EventAccess & {
  readonly read: KnownPlan
  readonly blockers: readonly FindingPlace[]
}

/**
 * The transaction of a late change or its undo, with the draft open. Seats rarely have blocking problems and take long to
 * check, so the first try assumes that they had none. If it is refused, it is made again after counting those too.
 */
export async function changeTransaction<T>(
  actor: Actor,
  eventId: string,
  work: (tx: Tx, opened: OpenedForChange) => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  const attempt = (before: typeof draftFindings) =>
    ledgerTransaction<T, Refusal>(async (tx) => {
      const opened = await openDraft(tx, actor, eventId, "run")
      if (!opened.ok) return opened
      // It is taken back as a whole (undo.ts).
      keepNoSteps(tx)
      const read = await readPlan(opened.value.event, tx)
      return work(tx, { ...opened.value, read, blockers: readinessOf(await before(read.event, tx, read)).blockers })
    })
  const first = await attempt(scheduleFindings)
  return !first.ok && first.refusal.code === "change_not_ready" ? attempt(draftFindings) : first
}

/** What blocks publishing at these meetings, before the change is made. */
export async function blockersAt(
  tx: Tx,
  { event, read }: Pick<OpenedForChange, "event" | "read">,
  meetings: readonly { meetingId: string }[],
): Promise<ChangeRecord["hadBlockers"]> {
  if (meetings.length === 0) return []
  return readinessOf(await draftFindings(event, tx, read))
    .blockers.filter(({ meetingIds }) => meetings.some(({ meetingId }) => meetingIds.includes(meetingId)))
    .map(({ code, meetingIds }) => ({ code, meetingIds: [...meetingIds] }))
}

/** As many causes as a refusal names. */
const NAMED = 3

type Input = {
  readonly changeId: string
  /** False: it was taken back before it was published, so there is nothing to tell of it. */
  readonly goesOut: boolean
  /** True if the change has left the list of people as it was, so that it is not read again. */
  readonly hasSameRoster?: boolean
  readonly note: string
  readonly locale: Locale
}

/**
 * Proposes what a late change has touched, together with every unpublished change and return from leave; everything else stays as
 * published. Returns the id of the version, or null when there is nothing to correct. Refuses `change_not_ready`, naming them, for problems the
 * change itself has made: what was published with them before is not held up on the eve. The meetings of a change that was only saved
 * or returned have to be free of all.
 */
export async function proposeChanges(
  tx: Tx,
  actor: Actor,
  before: OpenedForChange,
  { changeId, goesOut, hasSameRoster, note, locale }: Input,
  now: Date,
): Promise<Outcome<string | null>> {
  const eventId = before.event.id
  const waiting = await tx.planVersion.findFirst({
    where: { eventId, status: { in: ["PROPOSED", "CHECKED"] } },
    select: { id: true, urgent: true, lateChangeIds: true, draftRevision: true, authorId: true, coAuthorIds: true },
  })
  const sent = waiting?.lateChangeIds ?? []
  if (waiting && sent.includes(changeId))
    await tx.planVersion.update({ where: { id: waiting.id }, data: { status: "WITHDRAWN" }, select: { id: true } })
  // Nothing has to be sent again for a change that was only saved, or that waited alone.
  if (!goesOut && !(sent.includes(changeId) && sent.length > 1)) return accept(null)
  const changes = await unpublishedRecords(tx, eventId)
  const published = changes.length > 0 ? await latestPublished(tx, eventId) : null
  const access = await eventFor(actor, eventId, tx)
  if (!published || !access) return accept(null)
  const { event } = access
  const returns = await loadUnpublishedReturns({ tx, event, now }, published.snapshot)
  // This version replaces the submitted one, so it takes all of its returns along.
  const submitted = waiting && (await frozenPlan(tx, eventId, waiting.id))
  const submittedReturns = (submitted ? absencesOnlyIn(published.snapshot, submitted) : []).filter(({ meetingId }) =>
    submitted?.meetings.some(({ id }) => id === meetingId),
  )
  const touched = touchedBy(
    changes.map(({ record }) => record),
    [...returns, ...submittedReturns],
  )
  const unsent = touchedBy(changes.flatMap(({ id, record }) => (id === changeId || sent.includes(id) ? [] : record)))
  const stored = await readPlan(event, tx)
  const read = hasSameRoster ? { ...stored, roster: before.read.roster } : stored
  const findings = await draftFindings(event, tx, read)
  const staysInDraft = (id: string): boolean =>
    !touched.movedIds.has(id) &&
    read.meetings.some((meeting) => meeting.id === id && !isAsPublished(meeting, published.snapshot))
  const own = findings
    .filter(({ meetingIds }) => meetingIds.some((id) => touched.meetingIds.has(id)))
    .filter((finding) => !(comesOfPlace(finding) && finding.meetingIds.some(staysInDraft)))
  const excused = before.blockers.filter(({ meetingIds }) => !meetingIds.some((id) => unsent.meetingIds.has(id)))
  const made = arisen(excused, readinessOf(own).blockers)
  if (made.length > 0) {
    const causes = made
      .slice(0, NAMED)
      .map(findingWords(locale, event.zone).finding)
      .map((text) => text.replace(/[。.]$/u, ""))
    return refuse({ code: "change_not_ready", causes, more: Math.max(0, made.length - NAMED) })
  }
  const carried = waiting?.urgent ? waiting : null
  const authors = new Set([...changes.flatMap(({ authorIds }) => authorIds), ...(carried ? authorsOf(carried) : [])])
  const wasWhole = (carried ?? published).draftRevision === before.event.draftRevision
  const meetings = read.meetings.filter(
    (meeting) => touched.meetingIds.has(meeting.id) || isOpenSession(meeting, eventTraits(event)),
  )
  const proposal = {
    snapshot: withLateChanges(published.snapshot, await draftPlan(tx, event, { ...read, meetings }), touched),
    note,
    // Otherwise further changes of the draft are still to be published.
    draftRevision: wasWhole ? event.draftRevision : published.draftRevision,
    meetingIds: [...touched.meetingIds],
    urgent: true,
    lateChangeIds: changes.map(({ id }) => id),
    coAuthorIds: [...authors].filter((id) => id !== actorId(actor)),
  }
  const { versionId } = await writeProposal(tx, actor, event, proposal, now)
  // With a note it is published ahead of its check by the caller.
  if (note === "") await passProposal(tx, actor, event, versionId, now)
  return accept(versionId)
}
