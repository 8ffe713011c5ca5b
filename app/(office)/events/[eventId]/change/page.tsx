import { cookies } from "next/headers"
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
import { listOtherLastDays } from "@/lib/workflows/late-change/queries/last-day"
import { type ChangePlaces, type ChangePreview, changePageData } from "@/lib/workflows/late-change/queries/page-data"
import { findEditForm, goesOutUnchecked } from "@/lib/workflows/small-meetings/queries/meeting"
import { ChangeDesk } from "./_components/change-desk"
import type { Choice, PlaceChoices, PlaceWords } from "./_components/types"
import { confirmChangeAction } from "./actions"
import { askedFor, isOfTimeOrRoom } from "./asked"
import { ENTERED_PERSON } from "./entered-person"
import { loadReturnable } from "./returnable"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<Record<string, string | string[]>> }

export async function generateMetadata() {
  return { title: (await getTranslations("lateChange"))("title") }
}

export default async function ChangePage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const [t, people] = await Promise.all([getTranslations("lateChange"), getTranslations("people")])
  const entered = (await cookies()).get(ENTERED_PERSON)?.value
  const { ask, compared, ...asked } = askedFor(eventId, await searchParams, t("substitute.unnamed"), entered)
  const editForm = isOfTimeOrRoom(asked.what) ? await findEditForm(actor, eventId) : null
  if (editForm) redirect(editForm)
  const pageData = await changePageData(actor, eventId, ask, compared, clock.now())
  if (!pageData) notFound()
  const { event, preview, published, waiting } = pageData
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead")}
        actions={<LinkButton href={`/events/${eventId}/change/records`}>{t("records")}</LinkButton>}
      />
      <ChangeDesk
        {...{ eventId, zone: event.zone, ...asked, asked: ask !== null, preview, published, waiting }}
        needsApprover={event.settings.leaveNeedsSecondPerson}
        checkers={pageData.checkers}
        said={await saidOf(event, preview)}
        scopes={await scopesOf(event)}
        categories={offeredCategories(assemblyOf(event)).map((value) => ({
          value,
          label: categoryLabel(value, assemblyOf(event), people),
        }))}
        groups={pageData.groups.map(({ id, name }) => ({ value: id, label: name }))}
        unchecked={await goesOutUnchecked(actor, event)}
        mayPublishAhead={event.settings.checkAfterwards}
        places={await placesToChoose(event, pageData.places)}
        confirm={confirmChangeAction}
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

/** The sentences about moving meetings in the user's language. */
async function saidOf({ zone }: EventHead, preview: ChangePreview | null): Promise<PlaceWords> {
  if (!preview || preview.lines.places.length === 0) return { why: {} }
  const { places } = preview.lines
  const locale = await currentLocale()
  const ofArrangement = await getTranslations("arrangement")
  const list = (parts: string[]) => listed(parts, locale)
  const word = { locale, zone }
  return {
    why: Object.fromEntries(
      places.map(({ meetingId, why }) => [
        meetingId,
        list(why.map((reason) => sentenceText(ofArrangement, reason, word))),
      ]),
    ),
  }
}
