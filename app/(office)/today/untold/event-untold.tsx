import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { FoldedNames } from "@/components/ui/folded-names"
import { Panel } from "@/components/ui/panel"
import type { Actor } from "@/lib/kernel/actor"
import { loadInvitedUnits } from "@/lib/workflows/by-hand/queries/texts"
import { loadJustPosted, loadTicks } from "@/lib/workflows/by-hand/queries/ticks"
import { loadQuietlyReseated } from "@/lib/workflows/by-hand/queries/unheard-seats"
import type { Matter } from "@/lib/workflows/by-hand/schema"
import { SchedulePictures } from "../../events/[eventId]/print/schedule-pictures"
import { MatterDesk } from "./matter-desk"
import { matterKey, UndoGroup } from "./parts"
import { UnitDetails } from "./unit-details"

type Props = {
  actor: Actor
  eventId: string
  matters: readonly Matter[]
  now: Date
  /** Lists only the people with these participation ids. */
  only?: ReadonlySet<string>
  /** One column, with the people to ring above the text for the group. */
  callsFirst?: boolean
}

/** An event's waiting matters within one of its pages. Callers check access to the event. */
export async function EventUntold({ actor, eventId, matters, now, only, callsFirst }: Props): Promise<ReactNode> {
  const [t, reseated, posted] = await Promise.all([
    getTranslations("byHand"),
    loadQuietlyReseated(eventId, only),
    loadJustPosted(actor, eventId, now),
  ])
  const needless =
    reseated.length > 0 ? (
      <Panel padded title={t("needless")}>
        <FoldedNames names={reseated} sentence={(names) => t("unheardSeats", { names })} />
      </Panel>
    ) : null
  return (
    <div className="no-print flex min-w-0 flex-col gap-4 empty:hidden">
      {matters.map((matter, at) => (
        <MatterDesk
          key={matterKey(matter)}
          actor={actor}
          matter={matter}
          now={now}
          only={only}
          callsFirst={callsFirst}
          tone={at === 0 ? "primary" : "plain"}
        >
          {at === 0 ? needless : null}
        </MatterDesk>
      ))}
      {matters.length === 0 ? needless : null}
      {posted ? <UnitDetails round={posted.round} units={await loadInvitedUnits(posted)} /> : null}
      {matters.length === 0 && posted?.rest[0]?.subject === "plan" ? (
        <SchedulePictures actor={actor} eventId={eventId} withSlips />
      ) : null}
      {posted ? (
        <div>
          <UndoGroup matter={posted} ticks={await loadTicks(posted)} />
        </div>
      ) : null}
    </div>
  )
}
