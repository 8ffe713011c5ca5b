import { getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { CopyButton } from "@/components/ui/copy-button"
import { FileLink } from "@/components/ui/file-link"
import { FoldedNames } from "@/components/ui/folded-names"
import { Link } from "@/components/ui/link"
import { Callout, Panel } from "@/components/ui/panel"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { eventsWithUnreached } from "@/lib/core/notices/queries/unreached"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { hasJoinDetails } from "@/lib/kernel/joining/details"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import type { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { hasUnitPlaces } from "@/lib/workflows/placeholders/queries/places"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { noticePageData, type Unreached } from "@/lib/workflows/small-meetings/queries/notice"
import { MatterRows } from "../../today/untold/matter-rows"
import { ShownText } from "../../today/untold/shared-text"
import { CheckNoticeButtons, SendNoticeButton } from "./notice-buttons"

const TONES = { unsent: "amber", changed: "amber", checking: "blue", sent: "pine" } as const

/** An office that has addresses for nobody tells people by hand, and needs no links to add them. */
const MOST_LINKED = 3

/** Those whom no message will reach, by name. `peoplePath`: where their details are edited, or null if the reader may not. */
async function UnreachedPeople({ people, peoplePath }: { people: readonly Unreached[]; peoplePath: string | null }) {
  const t = await getTranslations("smallMeetings.notice")
  const nameOf = ({ name, unit, phone }: Unreached): string => {
    const details = [unit === name ? "" : unit, phone].filter(Boolean).join(" ")
    return details === "" ? name : t("personWith", { name, details })
  }
  const groups = [
    ["withoutAddress", people.filter(({ hasMail }) => !hasMail)],
    ["noChannel", people.filter(({ hasMail }) => hasMail)],
  ] as const
  return (
    <Callout tone="amber" title={t("unreached", { count: people.length })}>
      {groups.map(([why, some]) =>
        some.length === 0 ? null : (
          <div key={why} className="mb-1">
            <FoldedNames names={some.map(nameOf)} sentence={(names) => t(why, { names })} />
          </div>
        ),
      )}
      {(peoplePath && people.length <= MOST_LINKED ? groups[0][1] : []).map(({ id, name }) => (
        <Link key={id} href={`${peoplePath}/${id}`} className="mb-1 block py-0.5 text-blue">
          {t("addAddress", { name })}
        </Link>
      ))}
      <p className="m-0 text-ink-2">{t("unreachedHint")}</p>
    </Callout>
  )
}

type Props = { meetingId: string; untold: Awaited<ReturnType<typeof untoldFor>> }

/** The notice of a small meeting: to whom it goes and what it says, with the one press that sends it. Nothing for other meetings. */
export async function NoticePanel({ meetingId, untold }: Props) {
  const actor = await requireActor()
  const small = await smallMeetingFor(actor, meetingId)
  if (!small || !mayReadPresence(actor)) return null
  const [pageData, t, locale] = await Promise.all([
    noticePageData(actor, small),
    getTranslations("smallMeetings.notice"),
    currentLocale(),
  ])
  const { event, meeting, mayRun } = small
  const { state, texts, checkerName, room, hasOldNames } = pageData
  if (meeting.cancelledAt && state === "unsent") return null
  const count = texts.reduce((sum, { names }) => sum + names.length, 0)
  const { phase } = await stateOfMeeting(meetingId)
  const isOver = phase === "closed" || (meeting.endsAt !== null && meeting.endsAt <= clock.now())
  const maySend =
    mayRun && !isOver && !room && (state === "changed" || hasOldNames || (state === "unsent" && count > 0))
  const isUnreached = (await eventsWithUnreached([event.id], clock.now())).has(event.id)
  // Units reply in the table of places, which has its own tab.
  const hasReceipts = state === "sent" && !(await hasUnitPlaces(event.id))
  const waiting = untold.matters.find(({ open }) => open.some(({ news }) => news?.opening))
  const label = checkerName
    ? t("sendToChecker", { name: checkerName })
    : count > 0 && !hasOldNames
      ? t("send", { count })
      : t("apply")
  return (
    <Panel
      padded
      title={t("title")}
      aside={
        <>
          <Badge tone={state === "sent" && isUnreached ? "amber" : TONES[state]} mark>
            {t(`state.${state}`)}
          </Badge>{" "}
          {pageData.sentAt ? dayAndTime(pageData.sentAt, event.zone, locale) : null}
        </>
      }
      actions={
        <>
          {hasReceipts ? (
            <LinkButton href={`/events/${event.id}/notices?tab=receipts`}>{t("receipts")}</LinkButton>
          ) : null}
          {mayRun && pageData.reminder && !isOver && !waiting ? (
            <CopyButton label={t("copy")} text={pageData.reminder} done={t("copied")} />
          ) : null}
          {pageData.versionToCheck ? <CheckNoticeButtons versionId={pageData.versionToCheck} /> : null}
          {maySend ? <SendNoticeButton meetingId={meetingId} label={label} /> : null}
        </>
      }
    >
      <div className="grid grid-cols-1 gap-3">
        {pageData.returned ? <Callout tone="seal" title={t("returned", pageData.returned)} /> : null}
        {hasOldNames && maySend ? <Callout title={t("oldNames")} /> : null}
        {room ? <Callout tone="amber" title={t(`room.${room}`)} /> : null}
        {pageData.unseated.length > 0 && !meeting.cancelledAt ? (
          <Callout tone="amber" title={t("unseated", { names: listed(pageData.unseated, locale) })} />
        ) : null}
        {state === "unsent" && count === 0 ? (
          <Callout
            title={t("nobody")}
            action={
              mayRun ? (
                <LinkButton size="sm" href={`/meetings/${meetingId}/edit`}>
                  {t("addPeople")}
                </LinkButton>
              ) : null
            }
          />
        ) : null}
        {untold.people > 0 ? (
          <Panel
            title={wordsFor(locale, "byHand")("left", { count: untold.people, lapsed: 0 })}
            actions={
              mayRun && (
                <FileLink size="sm" href={`/api/events/${event.id}/documents/slips`}>
                  {t("slips")}
                </FileLink>
              )
            }
          >
            <MatterRows matters={untold.matters} />
          </Panel>
        ) : null}
        {texts.map(({ occasion, title, body, names }) => (
          <div
            key={occasion}
            className={classNames("grid grid-cols-1 gap-2", hasJoinDetails(small.meeting) && "no-print")}
          >
            <p className="m-0 text-[14px]">
              <span className="text-ink-2">{t("to", { count: names.length })}</span> {listed(names, locale)}
            </p>
            <ShownText lang={officeLocale()} round={state === "sent" ? waiting?.round : undefined}>
              <p className="m-0 mb-1 font-semibold">{title}</p>
              {body}
            </ShownText>
          </div>
        ))}
        {texts.length > 0 ? <p className="m-0 text-[13px] text-ink-2">{t("ownPart")}</p> : null}
        {state !== "sent" && pageData.unreached.length > 0 && !isOver ? (
          <UnreachedPeople people={pageData.unreached} peoplePath={mayRun ? `/events/${event.id}/people` : null} />
        ) : null}
      </div>
    </Panel>
  )
}
