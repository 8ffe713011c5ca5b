import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { holderIdsOf, loadHelperIds, loadShifts } from "../queries/rota"
import { isLive } from "../rules/conflicts"
import type { writeToHelpersInput } from "../schema"

/** Sends the organiser's own words to helpers, who need not be attendees. The same words go once in a minute. Refuses no_helpers_to_write_to. */
export const writeToHelpers = (
  actor: Actor,
  { eventId, text, onlyUnconfirmed }: z.output<typeof writeToHelpersInput>,
  now: Date,
): Promise<Outcome<{ toCall: string[] }>> =>
  inEventAs(actor, eventId, mayPlanTasks, async (tx, event) => {
    const live = (await loadShifts(eventId, tx)).shifts.filter((shift) => isLive(shift, toMinutes(now)))
    const ids = onlyUnconfirmed
      ? live.flatMap(({ holders }) => holders.filter(({ confirmed }) => !confirmed).map(({ id }) => id))
      : [...holderIdsOf(live), ...(await loadHelperIds(eventId, tx))]
    const to = [...new Set(ids)]
    if (to.length === 0) return refuse({ code: "no_helpers_to_write_to" })
    const words = (locale: Locale): ToldWords => ({
      title: wordsFor(locale, "shifts")("message.title", { name: actor.name }),
      body: text,
      lines: [],
    })
    const key = `shifts:message:${eventId}:${toMinutes(now)}:${fingerprint(text)}`
    const { toCall } = await tellPeople(tx, event, { key, to, words, madeBy: [actorId(actor)] }, now)
    await writeAudit(tx, actor, {
      eventId,
      action: "shift.message",
      subject: { kind: "event", id: eventId, title: event.title },
    })
    return accept({ toCall })
  })
