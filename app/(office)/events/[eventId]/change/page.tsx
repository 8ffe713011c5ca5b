import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { isEventUnderWay } from "@/lib/core/events/rules/under-way"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { categoryLabel, offeredCategories } from "@/lib/core/people/rules/categories"
import { formTime } from "@/lib/kernel/clock-change"
import { listed } from "@/lib/kernel/listed"
import { sentenceText } from "@/lib/kernel/sentence"
import { dayLabel, dayOf, instantOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { type ChangePlaces, loadChangeForm } from "@/lib/workflows/late-change/queries/form"
import { listOtherLastDays } from "@/lib/workflows/late-change/queries/last-day"
import type { NewPlaces } from "@/lib/workflows/late-change/queries/places"
import { isOfTimeOrRoom } from "@/lib/workflows/late-change/schema"
import { findEditForm } from "@/lib/workflows/small-meetings/queries/meeting"
import { ChangeForm } from "./_components/change-form"
import type { Choice, PlaceChoices } from "./_components/types"
import { askedFor } from "./asked"
import { loadReturnable } from "./returnable"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<Record<string, string | string[]>> }

export async function generateMetadata() {
  return { title: (await getTranslations("lateChange"))("title") }
}

export default async function ChangePage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const [t, people] = await Promise.all([getTranslations("lateChange"), getTranslations("people")])
  const { entered, ...asked } = askedFor(eventId, await searchParams)
  const editForm = isOfTimeOrRoom(asked.what) ? await findEditForm(actor, eventId) : null
  if (editForm) redirect(editForm)
  const form = await loadChangeForm(actor, eventId, entered, clock.now())
  if (!form) notFound()
  const { event, person, absence, moves, isPublished } = form
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t(isPublished ? "lead" : "notPublished")}
        actions={<LinkButton href={`/events/${eventId}/change/records`}>{t("records")}</LinkButton>}
      />
      <ChangeForm
        {...{ eventId, zone: event.zone, ...asked, person, absence, moves, isPublished }}
        isUnknown={(entered.moves !== undefined && !moves) || (entered.absence !== undefined && !absence)}
        needsApprover={event.settings.leaveNeedsSecondPerson}
        why={await whyOf(event, moves)}
        scopes={await scopesOf(event)}
        categories={offeredCategories(assemblyOf(event)).map((value) => ({
          value,
          label: categoryLabel(value, assemblyOf(event), people),
        }))}
        groups={form.groups.map(({ id, name }) => ({ value: id, label: name }))}
        tableNames={form.tableNames}
        places={await placesToChoose(event, form.places)}
        returnable={await loadReturnable(actor, event)}
      />
    </>
  )
}

/** What leave can be for: everything, a day, or half of one. */
async function scopesOf(event: EventHead): Promise<Choice[]> {
  const [t, locale] = await Promise.all([getTranslations("lateChange"), currentLocale()])
  const days = eventDays(event).flatMap(({ iso: day }) => {
    const named = dayLabel(instantOf(day, "12:00", event.zone) ?? new Date(day), event.zone, locale)
    return (["day", "morning", "afternoon"] as const).map((part) => ({
      value: `${part}:${day}`,
      label: t(part, { day: named }),
    }))
  })
  return [{ value: "event", label: t(isEventUnderWay(event, clock.now()) ? "fromNow" : "wholeEvent") }, ...days]
}

/** Days, meetings, rooms and halls as options. A small meeting changes its time and room in its edit form, so it has none to move. */
async function placesToChoose(
  event: EventHead,
  { meetings, rooms, allRooms, halls }: ChangePlaces,
): Promise<PlaceChoices> {
  const locale = await currentLocale()
  const named = ({ id, name }: { id: string; name: string }): Choice => ({ value: id, label: name })
  const dayWords = (at: Date): string => dayLabel(at, event.zone, locale)
  const dayChoice = (iso: string): Choice => ({
    value: iso,
    label: dayWords(instantOf(iso, "12:00", event.zone) ?? new Date(iso)),
  })
  return {
    zone: event.zone,
    meetings: meetings.map(({ id, title, startsAt, groups }) => ({
      value: id,
      groups: groups.map(named),
      label: `${title} ${dayWords(new Date(startsAt))}`,
      day: dayOf(new Date(startsAt), event.zone),
      from: formTime(new Date(startsAt), event.zone),
    })),
    days: eventDays(event).map(({ iso }) => dayChoice(iso)),
    lastDays: listOtherLastDays(event, clock.now()).map(dayChoice),
    rooms: rooms.map(named),
    allRooms: allRooms.map(named),
    halls: halls.map(named),
    ...(isSmallMeeting(event) && { meetings: [], lastDays: [], rooms: [] }),
  }
}

/** Why each meeting has to move, by its id, in the user's language. */
async function whyOf({ zone }: EventHead, moves: NewPlaces | null): Promise<Record<string, string>> {
  const [locale, t] = await Promise.all([currentLocale(), getTranslations("arrangement")])
  return Object.fromEntries(
    (moves?.places ?? []).map(({ meetingId, why }) => [
      meetingId,
      listed(
        why.map((reason) => sentenceText(t, reason, { locale, zone })),
        locale,
      ),
    ]),
  )
}
