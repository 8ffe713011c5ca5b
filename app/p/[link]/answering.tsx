import { LeaveForm } from "@/components/session/itinerary/leave-form"
import { LeaveLine } from "@/components/session/itinerary/leave-line"
import { CameBadge, leaveAt } from "@/components/session/itinerary/meeting-standing"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { ReceiptForms, StandingBadge } from "@/components/session/itinerary/receipt-forms"
import { Fold } from "@/components/ui/link-fields"
import type { InboxItem } from "@/lib/core/notices/queries/inbox"
import type { Asked } from "@/lib/core/presence/queries/asked"
import { leaveChoices, partOf } from "@/lib/core/presence/rules/scope"
import type { OwnPart } from "@/lib/session/itineraries/queries/own"
import type { OwnDay } from "@/lib/session/itineraries/rules/own-days"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"

type Props = {
  words: OwnWords
  link: string
  part: OwnPart
  days: readonly OwnDay[]
  receipt: InboxItem | null
  now: Date
  /** The meeting on the card, and whether the person was checked in at it. */
  entry: ItineraryEntry
  came: boolean
  leave: readonly Asked[]
  /** The part of the event a link asks leave for. */
  chosen: string | undefined
}

/**
 * 回执与请假: answers the notice about the plan, or asks for leave from a part of it. The card shows one standing:
 * that at its own meeting goes before the answer for the whole event.
 */
export function Answering({ words, link, part, days, receipt, now, chosen, entry, came, leave }: Props) {
  if (entry.away && entry.bar)
    return (
      <div className="border-line-2 border-t px-4 py-[0.8em]">
        <StandingBadge words={words} standing={entry.away}>
          {words.t(`bars.${entry.bar}`)}
        </StandingBadge>
      </div>
    )
  const { zone } = part.event
  const meetingDays = days.map(({ day, entries }) => ({
    day,
    meetings: entries
      .filter((entry) => !entry.cancelled && !entry.bar)
      .map(({ meetingId, title, startsAt, endsAt }) => ({
        meetingId,
        title,
        startsAt: new Date(startsAt),
        endsAt: new Date(endsAt),
      })),
  }))
  const choices = leaveChoices(meetingDays, zone, now)
  const known = choices.some((day) => day.choices.some(({ value }) => value === chosen)) ? chosen : undefined
  const parts = { days: choices, chosen: known, rules: part.event.settings.attendance }
  const version = part.version?.number ?? 0
  const request = leaveAt(leave, entry)
  // The receipt itself tells of a request for the whole event.
  const own =
    request && (!receipt || partOf(request.scope) !== null) ? (
      <LeaveLine {...{ words, link }} leave={request} what="" />
    ) : null
  const standing = came ? <CameBadge words={words} /> : own
  if (receipt)
    return (
      <ReceiptForms
        {...{ words, link, version, zone, parts, standing }}
        represented={part.represented}
        item={receipt}
      />
    )
  return (
    <div className="no-print border-line-2 border-t px-4 py-[0.8em]">
      {standing ? <div className="mb-2">{standing}</div> : null}
      <Fold title={words.t("receipt.leave")} open={known !== undefined} id="leave">
        <LeaveForm {...{ words, link, version, zone }} {...parts} />
      </Fold>
    </div>
  )
}
