import { bodyFor, membersOn } from "@/lib/core/directory/queries/bodies"
import type { BodyHead } from "@/lib/core/directory/schema/body"
import { maySeeJoinDetails } from "@/lib/core/events/policy"
import { isRestricted } from "@/lib/core/events/queries/sharing"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { ordinalOf, withOrdinal } from "@/lib/core/events/rules/series"
import { termIdOn } from "@/lib/core/events/rules/terms"
import { eventSettings } from "@/lib/core/events/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { AWAITS_NAME } from "@/lib/core/people/queries/placeholders"
import type { UserActor } from "@/lib/kernel/actor"
import { formTime } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { pickJoinDetails } from "@/lib/kernel/joining/details"
import { isInChina, officeProfile } from "@/lib/kernel/office-profile"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { bookingFor } from "@/lib/schedule/bookings/queries/bookings"
import { HOLDING } from "@/lib/schedule/bookings/schema"
import { parseUnlistedId } from "@/lib/session/tasks/schema/choices"
import { loadUnitPlaceIds } from "@/lib/workflows/placeholders/queries/places"
import { OWNER_ROLES } from "../policy"
import { agendaLine } from "../rules/agenda"
import { inFormOrder } from "../rules/form-order"
import { type MeetingForm, NO_CHAIR, typedForm } from "../schema"
import { loadDirectoryOwners } from "./directory-owners"
import { assignsSeats, type SmallMeeting, smallMeetingFor } from "./meeting"
import { loadPattern, nextNumberOf, nextTitleOf } from "./numbering"

/** What the form begins with. `after`: the meeting whose customs it keeps. */
export type FormStart = { form: MeetingForm; after: string; bookingId: string }

export const usuallyAssignsSeats = (): boolean => isInChina() && officeProfile().organisation !== "other"

const blankForm = (actor: UserActor): MeetingForm =>
  typedForm.parse({
    title: "",
    day: "",
    from: "09:00",
    to: "11:00",
    endDay: "",
    contactName: actor.name.slice(0, 50),
    assignsSeats: usuallyAssignsSeats(),
  })

export function timesOf(from: Date, to: Date, zone: Zone): Pick<MeetingForm, "day" | "from" | "to" | "endDay"> {
  const day = dayOf(from, zone)
  return {
    day,
    from: formTime(from, zone),
    to: formTime(to, zone),
    endDay: dayOf(to, zone) === day ? "" : dayOf(to, zone),
  }
}

/** The accounts that can own a key task: the actor, and colleagues whose details that would not give away. */
export async function possibleOwners(actor: UserActor, tx: Tx = db()) {
  const visible = { AND: [await joinablePersons(tx, actor), { id: { not: "" } }] }
  return tx.user.findMany({
    where: { disabledAt: null, role: { in: [...OWNER_ROLES] }, OR: [{ personId: null }, { person: visible }] },
    select: { id: true, displayName: true, personId: true },
    orderBy: { id: "asc" },
  })
}

/** The form of a meeting as it stands. */
export async function formOfMeeting(
  actor: UserActor,
  { event, meeting, bodyId }: SmallMeeting,
  tx: Tx = db(),
): Promise<MeetingForm> {
  const meetingId = meeting.id
  const [listed, chair, agenda, tasks, owners, members] = await Promise.all([
    tx.participation.findMany({
      where: { eventId: event.id, category: { in: ["DEPUTY", "OBSERVER", "INVITED"] }, standsForId: null },
      orderBy: { id: "asc" },
    }),
    tx.participation.findFirst({ where: { scopes: { some: { meetingId, role: "CHAIR" } } } }),
    tx.agendaItem.findMany({ where: { meetingId }, orderBy: { position: "asc" } }),
    tx.task.findMany({
      where: { meetingId },
      select: { kind: true, owner: { select: { person: { select: { id: true, name: true } } } } },
    }),
    possibleOwners(actor, tx),
    bodyId ? membersOn(actor, bodyId, event.startsOn, tx) : [],
  ])
  const personIds = inFormOrder(listed, await loadUnitPlaceIds(event.id, tx)).map(({ personId }) => personId)
  const directory = await loadDirectoryOwners(
    actor,
    tasks.flatMap(({ owner }) => owner?.person.id ?? []),
  )
  const ownerOf = (kind: string): string => {
    const person = tasks.find((task) => task.kind === kind)?.owner?.person
    const isOwner = (user: (typeof owners)[number]) =>
      user.personId ? user.personId === person?.id : user.displayName === person?.name
    return (owners.find(isOwner) ?? directory.find(({ id }) => parseUnlistedId(id)?.key === person?.id))?.id ?? ""
  }
  return {
    ...blankForm(actor),
    ...(meeting.startsAt && meeting.endsAt ? timesOf(meeting.startsAt, meeting.endsAt, event.zone) : {}),
    title: meeting.title,
    roomId: meeting.roomId ?? "",
    ...pickJoinDetails(meeting),
    onlineIds: listed.filter(({ attendsOnline }) => attendsOnline).map(({ personId }) => personId),
    assignsSeats: await assignsSeats(tx, meeting),
    bodyId: members.length > 0 && bodyId ? bodyId : "",
    personIds,
    without: members.map(({ personId }) => personId).filter((id) => !personIds.includes(id)),
    parts: Object.fromEntries(
      listed.map(({ personId, category }) => [personId, category === "DEPUTY" ? category : "OBSERVER"]),
    ),
    asListed: true,
    restricted: (await isRestricted(event.id, tx)) ?? false,
    // A meeting without people has made no choice yet.
    chair: chair?.personId ?? (listed.length > 0 ? NO_CHAIR : ""),
    agenda: agenda.map(agendaLine).join("\n"),
    note: meeting.note,
    contactName: event.settings.contactName,
    contactPhone: event.settings.contactPhone,
    owners: { NOTICE: ownerOf("NOTICE"), MATERIALS: ownerOf("MATERIALS"), NAME_CARDS: ownerOf("NAME_CARDS") },
  }
}

/** As `last`, on a day still to be chosen and with the next number. A body comes with its members of that day, and last time's guests. */
export async function startAfter(actor: UserActor, last: SmallMeeting, tx: Tx = db()): Promise<FormStart> {
  const was = await formOfMeeting(actor, last, tx)
  const { bodyId } = was
  const members = bodyId ? await tx.bodyMember.findMany({ where: { bodyId }, select: { personId: true } }) : []
  // Those who came for an item do not come to the next meeting, which has another agenda.
  const forItems = { agendaItems: { isEmpty: false } }
  const called = await tx.participation.findMany({
    where: { eventId: last.event.id, scopes: { some: forItems } },
    select: { personId: true },
  })
  // A unit is asked again, unless the person it named chairs or belongs to the body.
  const named = {
    forUnit: { not: "" },
    personId: { in: was.personIds, notIn: [was.chair, ...members.map(({ personId }) => personId)] },
  }
  const places = await tx.participation.findMany({
    where: { eventId: last.event.id, OR: [AWAITS_NAME, named], scopes: { none: forItems } },
    orderBy: [{ category: "asc" }, { listNumber: "asc" }],
    include: { person: true },
  })
  const asked = places.map(({ id, forUnit: unit, askedFor, category, person: { phone, email, isPlaceholder } }) => ({
    key: `place ${id}`,
    unit,
    askedFor,
    part: category === "DEPUTY" ? category : ("OBSERVER" as const),
    ...(isPlaceholder ? { phone, email } : { phone: "", email: "" }),
  }))
  const personIds = was.personIds.filter(
    (id) => ![...members, ...places, ...called].some(({ personId }) => personId === id),
  )
  const lastOrder = was.personIds.map((id) => asked[places.findIndex(({ personId }) => personId === id)]?.key ?? id)
  const step = last.meeting.cancelledAt ? 0 : 1
  const number = bodyId ? await nextNumberOf(tx, bodyId) : (ordinalOf(was.title) ?? 0) + step
  const parts = Object.fromEntries(Object.entries(was.parts).filter(([id]) => personIds.includes(id)))
  const title = withOrdinal(was.title, number)
  const joining = pickJoinDetails(maySeeJoinDetails(actor, last.membership) ? was : null)
  const form = { ...was, ...joining, title, day: "", endDay: "", agenda: "", note: "", personIds, parts, without: [] }
  return {
    form: places.length > 0 ? { ...form, places: asked, lastOrder } : form,
    after: last.meeting.id,
    bookingId: "",
  }
}

async function startOfBody(actor: UserActor, body: BodyHead): Promise<FormStart> {
  const { id: bodyId, settings } = body
  const latest = await loadPattern(actor, body)
  const last = latest.id ? await smallMeetingFor(actor, latest.id) : null
  if (last) return startAfter(actor, last)
  // Of a colleague's meeting only the title and the room are known.
  const title = await nextTitleOf(body, latest.title)
  const blank = blankForm(actor)
  const contact = {
    contactName: settings.customs.contactName || blank.contactName,
    contactPhone: settings.customs.contactPhone,
  }
  return {
    form: { ...blank, ...contact, title, bodyId, roomId: latest.roomId ?? settings.roomId },
    after: "",
    bookingId: "",
  }
}

/** The form for a booking that the actor may read; null for any other. */
export async function startOfBooking(
  actor: UserActor,
  bookingId: string,
  { anyStatus = false } = {},
): Promise<FormStart | null> {
  const booking = await bookingFor(actor, bookingId)
  if (!booking || booking.hidden || !(anyStatus || HOLDING.includes(booking.status))) return null
  const { title, roomId, note, people } = booking
  const times = timesOf(fromMinutes(booking.from), fromMinutes(booking.to), (await officeSettingsOf()).zone)
  const parts = Object.fromEntries(
    people.map(({ personId, required }) => [personId, required ? "DEPUTY" : "OBSERVER"] as const),
  )
  const personIds = people.map(({ personId }) => personId)
  const form = { ...blankForm(actor), ...times, title, roomId, note, personIds, parts }
  return withOwnPhone(actor, { form, after: "", bookingId })
}

type StartAddress = { body?: string; after?: string; booking?: string }

async function rememberedStart(actor: UserActor, { body, after }: StartAddress): Promise<FormStart | null> {
  if (after) {
    const last = await smallMeetingFor(actor, after)
    if (!last) return null
    const today = dayOf(clock.now(), last.event.zone)
    const [, day = today] = [last.event.startsOn, today].sort()
    const termId = last.bodyId && termIdOn(await loadTerms(), last.bodyId, day)
    const next = termId && termId !== last.bodyId ? await bodyFor(actor, termId) : null
    return next ? startOfBody(actor, next) : startAfter(actor, last)
  }
  if (!body) return { form: blankForm(actor), after: "", bookingId: "" }
  const head = await bodyFor(actor, body)
  return head && startOfBody(actor, head)
}

/** The number beside this contact's name in the newest of the actor's meetings that has the name. */
async function loadLastPhone({ id: userId }: UserActor, name: string): Promise<string> {
  const last = await db().event.findFirst({
    where: { kind: "meeting", members: { some: { userId } }, settings: { path: ["contactName"], equals: name } },
    orderBy: { id: "desc" },
    select: { settings: true },
  })
  return last ? eventSettings.parse(last.settings).contactPhone : ""
}

async function withOwnPhone(actor: UserActor, start: FormStart): Promise<FormStart> {
  // The actor's number must not stand beside a colleague's name.
  if (start.form.contactPhone !== "" || start.form.contactName !== blankForm(actor).contactName) return start
  const contactPhone = await loadLastPhone(actor, start.form.contactName)
  return { ...start, form: { ...start.form, contactPhone } }
}

/** What the form begins with for the parameters of its address. Null when they name something that the actor may not see. */
export async function formStart(actor: UserActor, address: StartAddress): Promise<FormStart | null> {
  if (address.booking) return startOfBooking(actor, address.booking)
  const start = await rememberedStart(actor, address)
  return start && withOwnPhone(actor, start)
}
