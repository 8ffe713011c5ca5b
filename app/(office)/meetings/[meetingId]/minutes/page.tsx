import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { Callout, Panel } from "@/components/ui/panel"
import { dayOf } from "@/lib/kernel/zoned"
import { decisionChoices } from "@/lib/minutes/queries/choices"
import { openDecisionsBefore } from "@/lib/minutes/queries/open-decisions"
import { minutesPath } from "@/lib/minutes/schema/minutes"
import { clock } from "@/lib/platform/clock"
import { ChoiceLists } from "./_components/choice-lists"
import { MinutesFrame, type MinutesPageProps, openPage, titleOfPage } from "./_components/frame"
import { HeadPanel } from "./_components/head-panel"
import { ItemEditor } from "./_components/item-editor"
import { ItemPanel, MoreItems } from "./_components/item-panel"
import { OpenDecisions } from "./_components/open-decisions"
import { Writing } from "./_editor/writing"
import { startMinutesAction } from "./actions"

export const generateMetadata = titleOfPage("write")

const Lines = ({ title, lines }: { title: string; lines: readonly string[] }) =>
  lines.length === 0 ? null : (
    <Panel padded title={title}>
      <p className="m-0 whitespace-pre-line break-words">{lines.join("\n")}</p>
    </Panel>
  )

export default async function MinutesPage(props: MinutesPageProps) {
  const [{ actor, desk, meetingId, mayWrite, editable }, t] = await Promise.all([
    openPage(props),
    getTranslations("minutes"),
  ])
  const { row, written, stage, meeting, event } = desk
  const opening = (
    <>
      <OpenDecisions items={await openDecisionsBefore(meetingId)} today={dayOf(clock.now(), event.zone)} />
      <HeadPanel desk={desk} editable={editable} />
    </>
  )
  if (!row) {
    const start = <ActionButton tone="primary" label={t("start")} action={startMinutesAction} input={{ meetingId }} />
    return (
      <MinutesFrame desk={desk} page="write" actions={mayWrite && !meeting.cancelled ? start : null}>
        {opening}
        <Lines title={t("agenda")} lines={meeting.agenda.map(({ title }, at) => `${at + 1}. ${title}`)} />
        <Lines title={t("votes")} lines={written.votes} />
      </MinutesFrame>
    )
  }
  const { supervisors, shown, people, units } = await decisionChoices(actor, desk)
  const path = minutesPath(meetingId)
  const next = (
    <LinkButton tone={editable ? "primary" : "plain"} href={`${path}/issue`}>
      {t(editable ? "next" : "toPaper")}
    </LinkButton>
  )
  return (
    <MinutesFrame desk={desk} page="write" actions={next}>
      <Writing
        userId={actor.id}
        minutesId={row.id}
        address={`${path}/sync`}
        outline={row.outline}
        editable={editable}
        people={desk.speakers}
      >
        {mayWrite && (stage === "signed" || stage === "issued") ? <Callout title={t(`locked.${stage}`)} /> : null}
        {opening}
        {editable ? <p className="m-0 text-ink-2 text-sm">{t("editor.lead")}</p> : null}
        {written.items.map(({ id: partId, title, blocks, revision, votes, answering }, at) => (
          <ItemPanel key={partId} fixed={{ meetingId, partId }} title={title} number={at + 1} editable={editable}>
            <ItemEditor
              title={title}
              stored={{ blocks, revision }}
              votes={votes}
              decisions={answering.map(shown)}
              place={{ meetingId, partId, supervisors }}
            />
          </ItemPanel>
        ))}
        <Lines title={t("votes")} lines={written.votes} />
        {editable ? <MoreItems desk={desk} /> : null}
        {editable ? <ChoiceLists people={people} units={units} /> : null}
      </Writing>
    </MinutesFrame>
  )
}
