import type { Metadata } from "next"
import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { RunBy } from "@/components/core/events/run-by"
import { officerHome } from "@/components/shell/pages"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import type { Paged } from "@/components/ui/list/tools"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { idInput } from "@/lib/core/events/schema"
import { mayEditOffice } from "@/lib/core/office/policy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { isOfficer } from "@/lib/kernel/actor"
import { fullDayLabel, spanLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"
import { type MeetingLine, meetingListPage, seriesOf } from "@/lib/workflows/small-meetings/queries/list"
import { possibleCheckers } from "@/lib/workflows/small-meetings/queries/meeting"
import { setMeetingCheckerAction } from "./actions"
import { SeriesPanel } from "./series-panel"

const pageNumber = z.coerce.number().int().min(1).max(100_000).catch(1)
const shown = z.object({
  body: idInput.optional().catch(undefined),
  page: pageNumber,
  q: z.string().trim().max(60).catch(""),
})
const TONES = {
  cancelled: "neutral",
  changed: "amber",
  checking: "blue",
  sent: "pine",
  unreached: "amber",
  unsent: "amber",
} as const

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("smallMeetings"))("list.title") }
}

async function MeetingTable({ lines, label, paged }: { lines: readonly MeetingLine[]; label: string; paged?: Paged }) {
  const [t, locale, { zone }] = await Promise.all([
    getTranslations("smallMeetings"),
    currentLocale(),
    officeSettingsOf(),
  ])
  const rows = lines.map(({ id, title, startsAt, endsAt, place, hasLink, people, state, runBy, dates }) => ({
    key: id,
    values: [title, startsAt?.getTime()],
    cells: [
      runBy ? (
        <RunBy key="title" title={title} names={runBy} />
      ) : (
        <Link key="title" href={`/meetings/${id}`} className="font-medium text-blue">
          {title}
        </Link>
      ),
      [
        startsAt && endsAt && `${fullDayLabel(startsAt, zone, locale)} ${spanLabel(startsAt, endsAt, zone, locale)}`,
        dates && dates > 1 && t("list.moreDates", { count: dates - 1 }),
      ]
        .filter(Boolean)
        .join(" · "),
      [place, hasLink && t("list.online")].filter(Boolean).join(" · "),
      people,
      <Badge key="state" tone={TONES[state]} mark>
        {t(`state.${state}`)}
      </Badge>,
    ],
  }))
  const columns = (["meeting", "time", "place", "people", "notice"] as const).map((column) =>
    t(`list.columns.${column}`),
  )
  return <List paged={paged} label={label} columns={columns} rows={rows} />
}

async function CheckerSetting() {
  const [t, checkers, { meetingCheckerId }] = await Promise.all([
    getTranslations("smallMeetings.checker"),
    possibleCheckers(),
    officeSettingsOf(),
  ])
  return (
    <FormDialog
      label={t("open")}
      lead={t("lead")}
      action={setMeetingCheckerAction}
      fixed={{}}
      submit={t("save")}
      done={t("saved")}
    >
      <SelectField name="checkerId" label={t("who")} defaultValue={meetingCheckerId}>
        <option value="">{t("nobody")}</option>
        {checkers.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </SelectField>
    </FormDialog>
  )
}

export default async function MeetingsPage({ searchParams }: { searchParams: Promise<unknown> }) {
  const actor = await requireActor()
  if (isOfficer(actor.role)) redirect(officerHome(actor))
  const { body: bodyId, q, page } = shown.parse(await searchParams)
  const now = clock.now()
  const [upcoming, past, series, t] = await Promise.all([
    meetingListPage(actor, { when: "upcoming", bodyId, now }),
    meetingListPage(actor, { when: "past", page, q, bodyId, now }),
    seriesOf(actor),
    getTranslations("smallMeetings"),
  ])
  const mayHold = mayHoldMeetings(actor)
  const body = series.find((own) => own.bodyId === bodyId)

  return (
    <>
      <PageHead
        title={t("list.title")}
        lead={
          body ? (
            <>
              {t("list.only", { name: body.name })}{" "}
              <Link href="/meetings" className="text-blue">
                {t("list.all")}
              </Link>
            </>
          ) : (
            t("list.lead")
          )
        }
        actions={
          <>
            {mayEditOffice(actor) ? <CheckerSetting /> : null}
            <LinkButton href="/rooms/week-list">{t("list.week")}</LinkButton>
            {mayHold ? <LinkButton href="/meetings/chart">{t("quick.title")}</LinkButton> : null}
            {mayHold ? (
              <LinkButton href="/meetings/new" tone="primary">
                {t("new")}
              </LinkButton>
            ) : null}
          </>
        }
      />
      <div className="grid gap-4">
        <Panel title={t("list.upcoming")}>
          {upcoming.lines.length > 0 ? (
            <MeetingTable lines={upcoming.lines} label={t("list.upcoming")} />
          ) : (
            <EmptyState title={t("list.none")}>{t(mayHold ? "list.noneHint" : "list.noneAsk")}</EmptyState>
          )}
        </Panel>
        {mayHold && series.length > 0 ? <SeriesPanel series={body ? [body] : series} /> : null}
        {past.total > 0 || q !== "" ? (
          <Panel title={t("list.past")}>
            <MeetingTable
              lines={past.lines}
              label={t("list.past")}
              paged={{ found: past.total, page: past.page, pages: past.pages }}
            />
          </Panel>
        ) : null}
      </div>
    </>
  )
}
