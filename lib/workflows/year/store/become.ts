import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { setEventBody } from "@/lib/core/directory/store/event-people"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { termIdOn, termsOfBody } from "@/lib/core/events/rules/terms"
import { checkTerm } from "@/lib/core/events/store/check-term"
import { createEvent } from "@/lib/core/events/store/create"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import { openItemAs } from "@/lib/follow-up/follow-up/store/items"
import type { UserActor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Tx } from "@/lib/platform/db"
import { readInput } from "@/lib/platform/input"
import { wordsFor } from "@/lib/platform/messages"
import { roundOf } from "@/lib/veterans/queries/round"
import { MOST_ROUND_DAYS, roundInput, USUAL_ROUND } from "@/lib/veterans/schema/round"
import { saveRound } from "@/lib/veterans/store/rounds"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { startOfLine } from "../queries/meeting-form"
import { periodOfLine } from "../rules/periods"
import { isUnmade } from "../rules/standing"
import type { followLineInput, oneLineInput, StandingLine } from "../schema"
import { lineSubject, onLine } from "./open"

/** `href`: the page of what the line has become. Without `isMade`, that of the form which asks for the rest. */
export type Become = { readonly href: string; readonly isMade: boolean }
type Tie = Become & { readonly madeEventId?: string; readonly madeRoundId?: string }

/** Makes the next session from the plan of an event. That reaches through all nouns, so the caller supplies it. */
type CopyEvent = (
  actor: UserActor,
  input: { eventId: string; title: string; startsOn: string },
  now: Date,
) => Promise<Outcome<{ eventId: string }>>

/** The longest title of a round. */
const ROUND_TITLE = 60

/** Where the line lacks a day, a room or people, or the room is taken, the form opens with what is known. */
async function makeMeeting(actor: UserActor, line: StandingLine, now: Date): Promise<Outcome<Tie>> {
  const start = await startOfLine(actor, line.id, now)
  const input = start && readInput(holdInput, { ...start.form, after: start.after })
  const made = input?.ok ? await holdMeeting(actor, input.value, now) : null
  return accept(
    made?.ok
      ? { href: `/meetings/${made.value.meetingId}`, isMade: true, madeEventId: made.value.eventId }
      : { href: `/meetings/new?line=${line.id}`, isMade: false },
  )
}

/** A session is a copy of its body's last one. Refuses line_needs_day. */
async function makeSession(
  tx: Tx,
  actor: UserActor,
  line: StandingLine,
  now: Date,
  copyEvent: CopyEvent,
): Promise<Outcome<Tie>> {
  const { title, bodyId, span } = line
  if (span !== "day") return refuse({ code: "line_needs_day" })
  const { from: startsOn, until: endsOn } = periodOfLine(line)
  const termIds = termsOfBody(await loadTerms(tx), bodyId).map(({ id }) => id)
  const last = await tx.event.findFirst({
    where: { ...visibleEvents(actor), kind: "event", bodyId: { in: termIds }, startsOn: { lt: startsOn } },
    orderBy: { startsOn: "desc" },
  })
  const made = last
    ? await copyEvent(actor, { eventId: last.id, title, startsOn }, now)
    : await createEvent(actor, { title, shortTitle: "", startsOn, endsOn, zone: (await officeSettingsOf(tx)).zone })
  if (!made.ok) return made
  const { eventId } = made.value
  // A body that the actor does not keep is chosen later, on the event's own page.
  if (bodyId !== "") await setEventBody(actor, { eventId, bodyId })
  return accept({ href: `/events/${eventId}`, isMade: true, madeEventId: eventId })
}

/** A round that comes from last year's is of its kind, and recurs as that did. */
async function makeRound(tx: Tx, actor: UserActor, line: StandingLine, now: Date): Promise<Outcome<Tie>> {
  const { from: fromDay, until } = periodOfLine(line)
  const row = await tx.round.findUnique({ where: { id: line.origin?.replace(/^round /, "") ?? "" } })
  const last = row && roundOf(row)
  const kind = last?.kind ?? "festival"
  const input = readInput(roundInput, {
    ...USUAL_ROUND[kind],
    kind,
    repeat: last?.repeat ?? "none",
    ...(last && { scope: last.scope, destination: last.destination, bring: last.bring }),
    title: [...line.title].slice(0, ROUND_TITLE).join(""),
    fromDay,
    untilDay: [until, dayAfter(fromDay, MOST_ROUND_DAYS - 1)].sort()[0],
  })
  const made = input.ok ? await saveRound(actor, input.value, now) : input
  if (!made.ok) return made
  const { roundId } = made.value
  return accept({ href: `/veterans/rounds/${roundId}`, isMade: true, madeRoundId: roundId })
}

/** A second press leads to what the first has made. */
const madeAlready = ({ made }: StandingLine): Outcome<Become> =>
  made?.href ? accept({ href: made.href, isMade: true }) : refuse({ code: "line_settled" })

/**
 * Makes a line the meeting, session or round that it plans. Each is made by its own store in its own transaction, while the plans
 * are locked. Should tying it to the line fail, the line still finds it by its body or title. Refusals: line_settled, and those of the stores.
 */
export const makeLine = (
  actor: UserActor,
  { lineId }: z.output<typeof oneLineInput>,
  now: Date,
  copyEvent: CopyEvent,
) =>
  onLine<Become>(actor, lineId, now, async (tx, line) => {
    if (!isUnmade(line)) return madeAlready(line)
    if (line.kind === "work" || line.kind === "topic") return refuse({ code: "changed_meanwhile" })
    const day = line.span === "day" ? line.day : periodOfLine(line).until
    const bodyId = line.kind === "round" ? "" : termIdOn(await loadTerms(tx), line.bodyId, day)
    const inTerm = await checkTerm(tx, bodyId, day, periodOfLine(line).until)
    if (!inTerm.ok) return inTerm
    const made =
      line.kind === "meeting"
        ? await makeMeeting(actor, line, now)
        : line.kind === "session"
          ? await makeSession(tx, actor, { ...line, bodyId }, now, copyEvent)
          : await makeRound(tx, actor, line, now)
    if (!made.ok || !made.value.isMade) return made
    const { href, isMade, ...tie } = made.value
    await tx.yearLine.update({ where: { id: lineId }, data: tie })
    await writeAudit(tx, actor, { action: "year.line_make", subject: lineSubject(line) })
    return accept({ href, isMade })
  })

/** Opens a follow-up item for a line, due when its time ends. Refusals: line_settled, and those of `openItemAs`. */
export const followLine = (actor: UserActor, input: z.output<typeof followLineInput>, now: Date) =>
  onLine<Become>(actor, input.lineId, now, async (tx, line) => {
    if (!isUnmade(line)) return madeAlready(line)
    const { id, title, note, owner, year, span, day } = line
    const unit = input.unit || line.unit
    const item = await openItemAs(
      tx,
      actor,
      {
        title,
        demand: note,
        sourceKind: "plan",
        sourceId: id,
        sourceText: wordsFor(officeLocale(), "year")("planOf", { year: String(year) }),
        sourcePath: `/year?span=${span === "day" ? "month" : span}&day=${day}`,
        unit,
        ownerName: owner,
        supervisorId: input.supervisorId || actor.id,
        deadline: input.deadline || periodOfLine(line).until,
      },
      now,
    )
    if (!item.ok) return item
    await tx.yearLine.update({ where: { id }, data: { unit, revision: { increment: 1 } } })
    return accept({ href: itemPath(item.value.id), isMade: true })
  })
