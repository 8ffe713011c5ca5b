import { writeAudit } from "@/lib/core/audit/store"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { tellOnce } from "@/lib/core/notices/store/tell-once"
import { keepNoSteps } from "@/lib/core/undo-steps/store/record"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { canJoinOnline, editJoinDetails, pickJoinDetails } from "@/lib/kernel/joining/details"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { counted } from "@/lib/platform/progress"
import { loadSeries } from "@/lib/session/series/queries/series"
import { hasOwnRoom, isHeld } from "@/lib/session/series/rules/dates"
import { hasGoneOut, type SmallMeeting, smallMeetingFor } from "../queries/meeting"
import { type JudgedPlan, loadSeriesPlan } from "../queries/series-plan"
import { formOfMeeting } from "../queries/start"
import { carryEdit, type FormEdit } from "../rules/carry-edit"
import { withChoices } from "../rules/series-choices"
import { datesInScope, type PlannedDate } from "../rules/series-plan"
import type { CallOffInput, CorrectInput, MeetingForm } from "../schema"
import { type Announced, NOBODY_TOLD, openMeeting, passOnCorrection, writeMeetingNotice } from "./announce"
import { callOffMeeting, reinstateMeeting, writeCancelled } from "./call-off"
import { correctMeeting, writeCorrection } from "./correct"
import { holdMeeting } from "./hold"
import { combined } from "./series-announce"
import { loadNextForms, placeFields, saveDate } from "./series-dates"

type Editing = { readonly tx: Tx; readonly actor: UserActor; readonly now: Date; readonly tasksTo?: string }

/** Changes of one series take turns, and lock it before any of its dates. Returns the meeting as it then is. */
async function openSeries({ tx, actor }: Editing, meetingId: string): Promise<Outcome<SmallMeeting>> {
  const seen = await smallMeetingFor(actor, meetingId, tx)
  if (!seen) return refuse({ code: "no_such_meeting" })
  await tx.$executeRaw`SELECT FROM "MeetingSeries" WHERE id = (SELECT "seriesId" FROM "SeriesDate" WHERE "eventId" = ${seen.event.id}) FOR NO KEY UPDATE`
  keepNoSteps(tx)
  tellOnce(tx)
  return openMeeting(tx, actor, meetingId)
}

async function setCancelled(
  { tx, actor, now }: Editing,
  meetingId: string,
  cancelled: boolean,
): Promise<Outcome<unknown>> {
  const opened = await openMeeting(tx, actor, meetingId)
  if (!opened.ok || (opened.value.meeting.cancelledAt !== null) === cancelled) return opened
  return writeCancelled(tx, actor, opened.value, { cancelled, revision: opened.value.meeting.revision }, now)
}

/** Saves another form for a date, unless it changes nothing. */
async function rewrite(
  { tx, actor, now, tasksTo }: Editing,
  meetingId: string,
  change: (own: MeetingForm) => MeetingForm,
): Promise<Outcome<unknown>> {
  const opened = await openMeeting(tx, actor, meetingId)
  if (!opened.ok) return opened
  const own = await formOfMeeting(actor, opened.value, tx)
  const form = change(own)
  if (isSame({ places: [], ...own }, { places: [], ...form })) return opened
  const { revision } = opened.value.meeting
  return writeCorrection(tx, actor, opened.value, { ...form, meetingId, revision, tasksTo, followsSeries: true }, now)
}

/** Refusals that leave the notice of a new date for later. That date's page says why. */
const NEW_DATE_CAN_WAIT = ["room_not_secured", "nobody_invited", "checker_missing"]

/**
 * Announces these dates in the order of time, after the modules' handlers have run. `newIds`: dates that have had no notice, and
 * get it now. The result is filled in before the commit.
 */
function announceLast(
  { tx, actor, now }: Editing,
  meetingIds: readonly string[],
  newIds: readonly string[] = [],
): Outcome<Announced> {
  const result = { ...NOBODY_TOLD }
  beforeCommit(tx, async () => {
    const where = { id: { in: [...meetingIds, ...newIds] } }
    const all: Announced[] = []
    for (const meeting of counted(actor.id, await tx.meeting.findMany({ where, orderBy: { startsAt: "asc" } }))) {
      const isNew = newIds.includes(meeting.id)
      const sent = await (isNew
        ? writeMeetingNotice(tx, actor, meeting.id, now)
        : passOnCorrection(tx, actor, meeting, now))
      if (sent.ok) all.push({ ...sent.value, toldAboutId: meeting.id })
      else if (!isNew || !NEW_DATE_CAN_WAIT.includes(sent.refusal.code)) return sent
    }
    Object.assign(result, combined(all), { toldAboutId: all.find(({ people }) => people > 0)?.toldAboutId })
    return accept(null)
  })
  return accept(result)
}

/** Saves the form for the edited date, and returns what it has changed besides time and room. */
async function writeEdited(
  editing: Editing,
  small: SmallMeeting,
  input: CorrectInput,
  { ownIds }: JudgedPlan,
): Promise<Outcome<FormEdit>> {
  const { tx, actor, now } = editing
  const before = await formOfMeeting(actor, small, tx)
  const loadPlaces = (): Promise<{ personId: string; forUnit: string }[]> =>
    tx.participation.findMany({
      where: { forUnit: { not: "" }, event: { meetings: { some: { id: { in: [...ownIds] } } } } },
      select: { personId: true, forUnit: true },
    })
  const places = await loadPlaces()
  const { day, from, to, endDay, roomId } = before
  // The time and room follow with those of the other dates, when the dropped ones have made way.
  const joining = roomId || canJoinOnline(input) ? {} : pickJoinDetails(before)
  const written = await writeCorrection(tx, actor, small, { ...input, day, from, to, endDay, roomId, ...joining }, now)
  const changed = written.ok ? await openMeeting(tx, actor, small.meeting.id) : written
  if (!changed.ok) return changed
  const stored = await formOfMeeting(actor, changed.value, tx)
  const after = {
    ...stored,
    ...editJoinDetails(stored, input),
    assignsSeats: input.assignsSeats ?? before.assignsSeats,
  }
  const units = new Map([...places, ...(await loadPlaces())].map(({ personId, forUnit }) => [personId, forUnit]))
  return accept({ before, after, units })
}

/** Brings the stored dates in line with the plan. Returns the ids of the meetings that it has made. */
async function writeDates(
  editing: Editing,
  plan: JudgedPlan,
  dates: readonly PlannedDate[],
  edit: FormEdit,
  editedId: string,
): Promise<Outcome<string[]>> {
  const { tx, actor, now } = editing
  const { zone } = plan.settings
  const seriesId = plan.seriesId ?? ""
  const off = [...plan.dropped, ...dates.flatMap(({ was, isOff }) => (isOff && was) || [])].filter(isHeld)
  const dropped = plan.dropped.filter(({ meeting }) => !meeting?.isCancelled).map(({ id }) => id)
  await tx.seriesDate.updateMany({ where: { id: { in: dropped } }, data: { isDropped: true } })
  // One that was cancelled by itself is no longer a date of the series.
  await tx.seriesDate.deleteMany({ where: { id: { in: plan.dropped.map(({ id }) => id), notIn: dropped } } })
  for (const { meeting } of off.filter((date) => !date.meeting.isCancelled)) {
    const cancelled = await setCancelled(editing, meeting.id, true)
    if (!cancelled.ok) return cancelled
  }
  let modelId = editedId
  for (const date of counted(
    actor.id,
    dates.filter(({ was, isOff }) => was || isOff),
  )) {
    await saveDate(tx, seriesId, date)
    const meeting = date.was?.meeting
    if (!meeting) continue
    const restored = meeting.isCancelled && !date.isOff ? await setCancelled(editing, meeting.id, false) : accept(null)
    if (!restored.ok) return restored
    const written = await rewrite(editing, meeting.id, (own) => ({
      ...carryEdit(own, edit),
      ...placeFields(date, zone),
    }))
    if (!written.ok) return written
    if (!date.isOff) modelId = meeting.id
  }
  for (const date of plan.resting) {
    const { roomId } = dates.at(-1)?.usual ?? date
    await tx.seriesDate.update({ where: { id: date.id }, data: { roomId }, select: { id: true } })
    const room = hasOwnRoom(date) ? {} : { roomId: roomId ?? "" }
    const written = await rewrite(editing, date.meeting.id, (own) => ({ ...carryEdit(own, edit), ...room }))
    if (!written.ok) return written
  }
  const fresh = dates.filter(({ was, isOff }) => !was && !isOff)
  const nextForm = fresh.length > 0 ? await loadNextForms(tx, actor, modelId) : null
  if (!nextForm?.ok) return nextForm ?? accept([])
  const ids: string[] = []
  for (const date of counted(actor.id, fresh)) {
    const made = await holdMeeting(actor, { ...nextForm.value(), ...placeFields(date, zone) }, now)
    if (!made.ok) return made
    await saveDate(tx, seriesId, date, made.value.eventId)
    ids.push(made.value.meetingId)
  }
  return accept(ids)
}

/** `correctMeeting` for the dates in the form's scope, in one transaction. Each person gets one message. It records no undo step. */
export const correctDates = (actor: UserActor, input: CorrectInput, now: Date): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const { scope = "one", meetingId } = input
    if (scope === "one") return correctMeeting(actor, input, now)
    const editing = { tx, actor, now, tasksTo: input.tasksTo }
    const opened = await openSeries(editing, meetingId)
    if (!opened.ok) return opened
    const eventId = opened.value.event.id
    const plan = await loadSeriesPlan(tx, input, { eventId, scope }, now)
    if (!plan.ok) return plan
    const { seriesId, rule, isOpenEnded, ownIds, clashAt, settings } = plan.value
    const dates = withChoices(plan.value.dates, input.choices ?? [], clashAt, settings.zone)
    if (!dates.ok) return dates
    const edit = await writeEdited(editing, opened.value, input, plan.value)
    if (!edit.ok) return edit
    const newIds = await writeDates(editing, plan.value, dates.value, edit.value, meetingId)
    if (!newIds.ok) return newIds
    await tx.meetingSeries.update({ where: { id: seriesId ?? "" }, data: { rule, isOpenEnded } })
    const subject = { kind: "event", id: eventId, title: input.title }
    await writeAudit(tx, actor, { eventId, action: "repeat.update", subject, after: { rule: input.rule || rule } })
    return announceLast(editing, ownIds, (await hasGoneOut(eventId, tx)) ? newIds.value : [])
  })

const setDatesCancelled =
  (cancelled: boolean) =>
  (actor: UserActor, input: CallOffInput, now: Date): Promise<Outcome<Announced>> =>
    ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
      const { scope = "one", meetingId } = input
      if (scope === "one") {
        const done = await (cancelled ? callOffMeeting : reinstateMeeting)(actor, input, now)
        if (done.ok && !cancelled)
          await tx.seriesDate.updateMany({
            where: { event: { meetings: { some: { id: meetingId } } } },
            data: { isDropped: false },
          })
        return done
      }
      const editing = { tx, actor, now }
      const opened = await openSeries(editing, meetingId)
      if (!opened.ok) return opened
      const { id: eventId, zone } = opened.value.event
      const series = await loadSeries(tx, eventId)
      const own = series?.dates.find(({ meeting }) => meeting?.id === meetingId)
      if (!series || !own) return refuse({ code: "no_such_meeting" })
      const reached = datesInScope(series, own, scope, { zone, now: toMinutes(now) }).filter(isHeld)
      // A date that was cancelled by itself stays so when the rest comes back.
      const dates = reached.filter((date) => (cancelled ? !date.meeting.isCancelled : date.isDropped || date === own))
      for (const { meeting } of counted(actor.id, dates)) {
        const written = await setCancelled(editing, meeting.id, cancelled)
        if (!written.ok) return written
      }
      await tx.seriesDate.updateMany({
        where: { id: { in: dates.map(({ id }) => id) } },
        data: { isDropped: cancelled },
      })
      return announceLast(
        editing,
        dates.map(({ meeting }) => meeting.id),
      )
    })

/** `callOffMeeting` and `reinstateMeeting` for the dates in scope. */
export const callOffDates = setDatesCancelled(true)
export const reinstateDates = setDatesCancelled(false)
