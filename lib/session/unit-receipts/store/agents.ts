import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import type { EventHead } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import { awaitingHeads } from "@/lib/core/leave/queries/marks"
import { requestRow, writeDecision } from "@/lib/core/leave/store/decide"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { maySendNotices } from "@/lib/core/notices/policy"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { withdrawAbout, withdrawRounds } from "@/lib/core/notices/store/withdraw"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { isHead } from "@/lib/core/people/rules/heads"
import type { Actor } from "@/lib/kernel/actor"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import type { endorseInput, unitAgentInput } from "../schema"

/** Locks the event for the office, if `may` allows it, or for somebody with a personal link, whose right `work` has to check. */
const officeOrLink = <T>(
  actor: Actor,
  eventId: string,
  may: typeof mayRunEvent,
  work: (tx: Tx, event: EventHead) => Promise<Outcome<T>>,
) => inEventAs(actor.kind === "delegate" && actor.eventId === eventId ? THE_PROGRAM : actor, eventId, may, work)

/**
 * Names the liaison of a unit, or who decides on leave for its head, and tells them. A head may name the latter from their own
 * delegation. Refusals: not_allowed, no_such_person, no_such_group.
 */
export const setUnitAgent = (actor: Actor, { participationId, ...place }: z.output<typeof unitAgentInput>, now: Date) =>
  officeOrLink(actor, place.eventId, place.role === "liaison" ? maySendNotices : mayRunEvent, async (tx, event) => {
    const { eventId, unit, role } = place
    const people = stillListed(await participantsOf(eventId, tx))
    const agent = listedAs(people, participationId)
    if (participationId && !agent) return refuse({ code: "no_such_person" })
    if (actor.kind === "delegate") {
      const me = listedAs(people, actor.participationId)
      if (!me || !isHead(me) || role !== "approver" || me.groupName !== unit || (agent && agent.groupId !== me.groupId))
        return refuse({ code: "not_allowed" })
    }
    if (agent && !people.some((person) => person.groupName === unit || person.unit === unit))
      return refuse({ code: "no_such_group" })
    await tx.unitAgent.deleteMany({ where: place })
    if (participationId) await tx.unitAgent.create({ data: { ...place, participationId } })
    await writeAudit(tx, actor, {
      eventId,
      action: `unit.${role}`,
      subject: { kind: "group", id: eventId, title: unit },
      after: { name: agent?.name ?? "", _part: unit, _unlisted: true },
    })
    const whole = { about: JSON.stringify([eventId, role, unit]) }
    await withdrawAbout(tx, [whole])
    const words = (locale: Locale) => ({
      title: wordsFor(locale, "unitReceipts")(`roles.${role}`),
      body: wordsFor(locale, "unitReceipts")(`named.${role}`, { unit }),
      lines: [],
      whole,
    })
    return accept(await tellPeople(tx, event, { key: `unit:${newId()}`, to: [participationId], words }, now))
  })

/**
 * The delegation's word on a request for leave. A yes passes it to the secretariat; a no ends it, and is told at once. The office may
 * enter what the head has said by telephone. Refusals: no_such_leave, refusal_needs_reason.
 */
export const endorseLeave = (
  actor: Actor,
  { eventId, presenceId, ...endorsement }: z.output<typeof endorseInput>,
  now: Date,
) =>
  officeOrLink<unknown>(actor, eventId, mayRunEvent, async (tx, event) => {
    const waiting = (await awaitingHeads(event, tx)).find(({ id }) => id === presenceId)
    const row = waiting && (await requestRow(tx, presenceId))
    if (!waiting || !row || (actor.kind === "delegate" && !waiting.approvers.includes(actor.participationId)))
      return refuse({ code: "no_such_leave" })
    const decidedBy = actor.kind === "delegate" ? actor.name : waiting.head
    if (endorsement.decision === "REFUSED")
      return endorsement.note === ""
        ? refuse({ code: "refusal_needs_reason" })
        : writeDecision(tx, actor, event, row, { ...endorsement, decidedBy }, now)
    await tx.presence.update({ where: { id: presenceId }, data: { endorsedBy: decidedBy } })
    await withdrawRounds(tx, [`leave:${presenceId}`])
    await writeAudit(tx, actor, {
      eventId,
      action: "leave.check",
      subject: { kind: "participation", id: row.participationId, title: waiting.name },
      after: endorsement,
    })
    return accept(null)
  })
