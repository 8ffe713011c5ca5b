import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { tellOnce } from "@/lib/core/notices/store/tell-once"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { counted } from "@/lib/platform/progress"
import { mayHoldMeetings } from "../policy"
import { loadSeriesPlan } from "../queries/series-plan"
import { withChoices } from "../rules/series-choices"
import type { HoldInput } from "../schema"
import { type HeldMeeting, holdMeeting, justMade } from "./hold"
import { loadNextForms, placeFields, saveDate } from "./series-dates"

/** `holdMeeting` for each date of the form's rule, in one transaction, or for the one meeting of a form without. Returns the first. */
export const holdDates = (actor: UserActor, input: HoldInput, now: Date): Promise<Outcome<HeldMeeting>> =>
  ledgerTransaction(async (tx): Promise<Outcome<HeldMeeting>> => {
    if (!input.rule) return holdMeeting(actor, input, now)
    if (!mayHoldMeetings(actor)) return refuse({ code: "not_allowed" })
    const plan = await loadSeriesPlan(tx, input, null, now)
    if (!plan.ok) return plan
    const {
      rule,
      isOpenEnded,
      clashAt,
      settings: { zone },
    } = plan.value
    const intended = withChoices(plan.value.dates, input.choices ?? [], () => null, zone)
    if (!intended.ok) return intended
    const dates = intended.value
    const [firstDate, ...others] = dates.filter(({ isOff }) => !isOff)
    if (!firstDate) return refuse({ code: "rule_never", rule: input.rule })
    const firstForm = { ...input, ...placeFields(firstDate, zone) }
    // The second of two clicks would find every date taken by the first.
    const twin = await justMade(tx, actor, firstForm, zone)
    if (twin) return accept(twin)
    const decided = withChoices(plan.value.dates, input.choices ?? [], clashAt, zone)
    if (!decided.ok) return decided
    tellOnce(tx)
    const first = await holdMeeting(actor, firstForm, now)
    if (!first.ok) return first
    const { id: seriesId } = await tx.meetingSeries.create({ data: { rule, isOpenEnded } })
    await saveDate(tx, seriesId, firstDate, first.value.eventId)
    const nextForm = await loadNextForms(tx, actor, first.value.meetingId)
    if (!nextForm.ok) return nextForm
    for (const date of counted(actor.id, others)) {
      const form = { ...nextForm.value(), ...placeFields(date, zone), owners: input.owners, answers: input.answers }
      const made = await holdMeeting(actor, form, now)
      if (!made.ok) return made
      await saveDate(tx, seriesId, date, made.value.eventId)
    }
    for (const date of dates.filter(({ isOff }) => isOff)) await saveDate(tx, seriesId, date)
    const { eventId } = first.value
    const subject = { kind: "event", id: eventId, title: input.title }
    await writeAudit(tx, actor, { eventId, action: "repeat.create", subject, after: { rule: input.rule } })
    return first
  })
