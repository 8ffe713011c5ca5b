import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { mayRunEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { visitOf } from "../queries/visit"
import { stopTime } from "../rules/words"
import type { Visit, VisitStop } from "../schema"

type Change = { before?: Prisma.InputJsonValue | null; after?: Prisma.InputJsonValue | null }
export type OpenVisit = Writing & {
  readonly visit: Visit
  /** Writes an audit row about the visit. */
  readonly audit: (action: string, change?: Change) => Promise<void>
}

/** Tells the hosts and deputies whose part in an approved programme is no longer what they were told. */
export async function tellChanges({ tx, event, now, visit: before }: Omit<OpenVisit, "audit">): Promise<void> {
  const after = await visitOf(event, tx)
  if (!after || (after.state !== "approved" && !(after.state === "cancelled" && before.state === "approved"))) return
  const partOf = ({ state, stops }: Visit, id: string): VisitStop[] =>
    state === "approved"
      ? stops.filter(({ to, attendees }) => to > toMinutes(now) && attendees.some((other) => other.id === id))
      : []
  const linesOf = (visit: Visit, id: string, locale: Locale): string[] =>
    partOf(visit, id).map((stop) =>
      [stopTime(stop, event.zone, locale), stop.title, stop.place].filter(Boolean).join(" "),
    )
  const to = [...after.visitors, ...after.hosts]
    .map(({ id }) => id)
    .filter((id) => String(linesOf(before, id, "en")) !== String(linesOf(after, id, "en")))
  if (to.length === 0) return
  const words = (locale: Locale, id: string) => {
    const t = wordsFor(locale, "visits")
    const lines = linesOf(after, id, locale)
    const title = t(
      after.state === "cancelled" ? "mail.cancelled" : before.state === "approved" ? "mail.changed" : "mail.first",
    )
    return { title, body: lines.length > 0 ? "" : t("mail.nothing"), lines, whole: { about: "visit" } }
  }
  await tellPeople(tx, event, { key: `visit:${newId()}`, to, words }, now)
}

type Options = { may?: (actor: Actor, membership: Membership) => boolean; evenCancelled?: boolean }

/**
 * Runs `work` on a visit in one transaction, and tells those whose part it changes. Refusals: no_such_event, not_allowed,
 * event_archived, costs_settled, visit_cancelled.
 */
export const inVisit = (
  actor: UserActor,
  eventId: string,
  now: Date,
  work: (open: OpenVisit) => Promise<Outcome<unknown>>,
  { may = mayRunEvent, evenCancelled = false }: Options = {},
): Promise<Outcome<null>> =>
  ledgerTransaction(async (tx): Promise<Outcome<null>> => {
    const access = await lockForDay(tx, actor, eventId, may)
    if (!access.ok) return access
    const { event } = access.value
    const visit = await visitOf(event, tx)
    if (!visit) return refuse({ code: "no_such_event" })
    if (visit.state === "settled") return refuse({ code: "costs_settled" })
    if (visit.state === "cancelled" && !evenCancelled) return refuse({ code: "visit_cancelled" })
    keepNoSteps(tx)
    const subject = { kind: "visit", id: eventId, title: event.title }
    const audit: OpenVisit["audit"] = (action, change) => writeAudit(tx, actor, { eventId, action, subject, ...change })
    const open = { tx, actor, event, now, visit, audit }
    const done = await work(open)
    if (!done.ok) return done
    await tellChanges(open)
    return accept(null)
  })
