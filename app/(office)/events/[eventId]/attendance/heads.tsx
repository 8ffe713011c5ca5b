import { type MessageKey, useLocale, useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { OwnDevice } from "@/components/day/attendance/new-device"
import { PageHead } from "@/components/ui/page-head"
import { Tabs } from "@/components/ui/tabs"
import { mayRunEvent } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { eventTraits, isOfCongress } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { mayKeepDoor, mayKeepRegister } from "@/lib/day/attendance/policy"
import type { Roll } from "@/lib/day/attendance/schema/register"
import type { UserActor } from "@/lib/kernel/actor"
import { dayAndTime } from "@/lib/kernel/zoned"
import { MeetingStateControl } from "../meeting-state/control"
import { ownDeviceAction } from "./actions"

type Viewer = { actor: UserActor; access: EventAccess }
type TabName = MessageKey<"attendance.tabs">

/** `generateMetadata` of a page of the register. */
export const attendanceTitle = (tab: TabName) => async () => ({
  title: (await getTranslations("attendance.tabs"))(tab),
})

function AllowedTabs({
  here,
  tabs,
}: {
  here: TabName
  tabs: readonly (readonly [TabName, href: string, allowed: boolean])[]
}) {
  const t = useTranslations("attendance")
  return (
    <Tabs
      max={4}
      label={t("title")}
      tabs={tabs.flatMap(([name, href, allowed]) =>
        allowed ? { href, label: t(`tabs.${name}`), here: name === here } : [],
      )}
    />
  )
}

/** The head of the pages about all meetings of an event. */
export function AttendanceHead({
  actor,
  access: { event, membership },
  here,
  actions,
}: Viewer & { here: TabName; actions?: ReactNode }) {
  const t = useTranslations("attendance")
  const base = `/events/${event.id}/attendance`
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} actions={actions} />
      <AllowedTabs
        here={here}
        tabs={[
          ["meetings", base, true],
          ["devices", `${base}/devices`, mayKeepRegister(actor, membership)],
          [isOfCongress(event) ? "rules" : "ownRules", `${base}/rules`, mayRunEvent(actor, membership)],
        ]}
      />
    </>
  )
}

/** The head of the pages about one meeting. */
export function RegisterHead({
  actor,
  access: { event, membership, roll },
  here,
  actions,
}: Viewer & { access: { roll: Roll }; here: TabName; actions?: ReactNode }) {
  const t = useTranslations("attendance")
  const locale = useLocale()
  const base = `/events/${event.id}/attendance/${roll.meetingId}`
  const offersVotes = mayReadPresence(actor) && eventTraits(event).followsCongressRules
  const lead = [
    dayAndTime(new Date(roll.startsAt), roll.zone, locale),
    roll.room,
    !isSmallMeeting(event) && t("book.version", { number: roll.version }),
  ]
    .filter(Boolean)
    .join(" · ")
  return (
    <>
      <PageHead serif title={roll.title} lead={lead} actions={actions} />
      <div className="mb-3 flex flex-wrap items-center gap-3">
        <MeetingStateControl eventId={event.id} meetingId={roll.meetingId} />
        {mayKeepDoor(actor, membership) ? (
          <OwnDevice add={ownDeviceAction} eventId={event.id} meetingId={roll.meetingId} title={roll.title} />
        ) : null}
      </div>
      <AllowedTabs
        here={here}
        tabs={[
          ["book", base, mayReadPresence(actor)],
          ["board", `/board/${event.id}/${roll.meetingId}`, true],
          ["calls", `${base}/calls`, true],
          ["votes", `${base}/votes`, offersVotes],
          ["elections", `${base}/elections`, offersVotes],
          ["polls", `${base}/polls`, offersVotes],
          ["reconcile", `${base}/reconcile`, mayReadPresence(actor)],
        ]}
      />
    </>
  )
}
