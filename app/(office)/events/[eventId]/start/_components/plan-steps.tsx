import { getTranslations } from "next-intl/server"
import { FindingList } from "@/components/core/findings/finding-list"
import { ActionButton } from "@/components/ui/action-form"
import { Link } from "@/components/ui/link"
import { currentLocale } from "@/lib/platform/i18n"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import type { Guide } from "@/lib/workflows/start/queries/guide"
import { moveIn } from "@/lib/workflows/start/rules/gaps"
import { unwaiveFindingAction, waiveFindingAction } from "../../actions"
import { moveMeetingsAction } from "../../schedule/actions"
import { seatMeetingsAction } from "../actions"
import { Step } from "./step"

/** Looking for a free room or time is slow, and each move changes what is free for the others. */
const SHOWN = 12

/** What blocks publishing. A conflict for which a free room or time is known is solved with one press. */
export async function BlockersStep({ guide: { event, blockers, meetings, checked } }: { guide: Guide }) {
  const t = await getTranslations("start.blockers")
  if (meetings.length === 0) return <Step id="blockers" title={t("title")} state="later" summary={t("later")} />
  if (blockers.length === 0) return <Step id="blockers" title={t("title")} state="done" summary={t("done", checked)} />
  const words = findingWords(await currentLocale(), event.zone)
  const lines = blockers.slice(0, SHOWN).map((finding) => {
    const [cure] = finding.cures?.() ?? []
    const move = cure && moveIn(cure)
    const meeting = meetings.find(({ id }) => id === move?.meetingId)
    const offer =
      cure && move && meeting
        ? { text: words.cure(finding, cure.sentence), move: { ...move, revision: meeting.revision } }
        : null
    return { finding, text: words.finding(finding), offer }
  })
  return (
    <Step id="blockers" title={t("title")} state="needed" summary={t("open", { count: blockers.length })}>
      <div className="rounded-lg border border-line-2">
        {lines.map(({ finding, text, offer }) => (
          <div key={finding.key} className="border-line-2 border-b last:border-b-0">
            <FindingList
              event={event}
              lines={[{ finding, text }]}
              waiving={{ waive: waiveFindingAction, unwaive: unwaiveFindingAction }}
            />
            {offer ? (
              <div className="flex flex-wrap items-center gap-x-3 gap-y-1 px-4 pb-3 text-sm">
                <ActionButton
                  label={t("accept")}
                  about={offer.text}
                  size="sm"
                  action={moveMeetingsAction}
                  input={{ eventId: event.id, moves: [offer.move] }}
                  done={t("moved")}
                />
                {offer.text}
              </div>
            ) : null}
          </div>
        ))}
      </div>
      {blockers.length > SHOWN ? (
        <Link href={`/events/${event.id}`} className="text-blue text-sm">
          {t("more", { count: blockers.length - SHOWN })}
        </Link>
      ) : null}
    </Step>
  )
}

/** The seats of all meetings in rooms with a hall. */
export async function SeatsStep({ guide: { event, seats, undrawnRooms } }: { guide: Guide }) {
  const t = await getTranslations("start.seats")
  const toDraw = undrawnRooms.length > 0 && (
    <div className="flex flex-wrap gap-x-3 gap-y-2 text-sm">
      {t("undrawn")}
      {undrawnRooms.map(({ id, name }) => (
        <Link key={id} href={`/venues/rooms/${id}`} className="text-blue">
          {name}
        </Link>
      ))}
    </div>
  )
  if (seats.length === 0)
    return (
      <Step id="seats" title={t("title")} state={toDraw ? "advised" : "later"} summary={t("later")}>
        {toDraw}
      </Step>
    )
  const eventId = event.id
  const count = seats.filter(({ seated }) => seated === 0).length
  const short = seats.some(({ seated, expected, below }) => seated < expected || below > 0)
  const state = seats.some(({ faulty }) => faulty) ? "needed" : short ? "advised" : "done"
  const summary = count > 0 ? t("open", { count }) : t(state === "done" ? "done" : "check", { count: seats.length })
  return (
    <Step id="seats" title={t("title")} state={state} summary={summary}>
      <ul className="m-0 flex list-none flex-col gap-1 p-0 text-sm">
        {seats.map(({ meetingId, title, seated, expected, faulty, below }) => (
          <li key={meetingId} className="flex min-h-6 flex-wrap items-center gap-x-3 gap-y-1">
            <Link href={`/events/${eventId}/seating/${meetingId}`} className="text-blue">
              {title}
            </Link>
            <span className={seated < expected ? "text-amber" : "text-ink-2"}>{t("seated", { seated, expected })}</span>
            {below > 0 ? <span className="text-amber">{t("below", { count: below })}</span> : null}
            {seated > 0 && (faulty || seated < expected) ? (
              <ActionButton
                label={t("again")}
                about={title}
                size="sm"
                action={seatMeetingsAction}
                input={{ eventId, again: meetingId }}
                done={t("arrangedAgain")}
              />
            ) : null}
          </li>
        ))}
      </ul>
      {toDraw}
      {count > 0 ? (
        <div>
          <ActionButton label={t("all")} tone="primary" action={seatMeetingsAction} input={{ eventId }} />
        </div>
      ) : null}
    </Step>
  )
}
