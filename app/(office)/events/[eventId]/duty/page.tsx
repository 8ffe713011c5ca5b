import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { dutyFor } from "@/lib/duty/queries"
import { monthOfShift, rosterLines } from "@/lib/duty/rules/slots"
import { DUTY_ROLES } from "@/lib/duty/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { PageFindings } from "../page-findings"
import { DutyLeavePanel, OnDutyNow, OpenedShift, ShiftForm, SwapRequests } from "./panels"
import { Ledgers, RosterTable } from "./tables"
export async function generateMetadata() {
  return { title: (await getTranslations("duty"))("title") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ month?: string; shift?: string }> }

export default async function DutyPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const desk = (await dutyFor(actor, (await params).eventId, clock.now())) ?? notFound()
  const [t, asked] = await Promise.all([getTranslations("duty"), searchParams])
  const { event, facts, now, plans } = desk
  const byMonth = groupedBy(rosterLines(facts.shifts), (line) => monthOfShift(line, event.zone))
  const months = [...byMonth.keys()]
  const month =
    months.find((candidate) => candidate === asked.month) ??
    months.find((candidate) => candidate >= monthOfShift({ from: now }, event.zone)) ??
    months.at(-1) ??
    ""
  const lines = byMonth.get(month) ?? []
  const opened = facts.shifts.find(({ id }) => id === asked.shift)
  const paper = `/api/events/${event.id}/documents/duty?month=${month}`
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("stays")}
        actions={
          <>
            {month ? (
              <>
                <FileLink href={paper}>{t("paper")}</FileLink>
                <FileLink href={`${paper}&format=xlsx`}>Excel</FileLink>
              </>
            ) : null}
            {plans ? (
              <LinkButton tone="primary" href={`/events/${event.id}/duty/plan`}>
                {t("plan")}
              </LinkButton>
            ) : null}
          </>
        }
      />
      <div className="flex flex-col gap-4">
        <div className="grid grid-cols-1 gap-4 lg:grid-cols-2">
          {DUTY_ROLES.map((role) => (
            <OnDutyNow key={role} desk={desk} post={role} />
          ))}
        </div>
        <SwapRequests desk={desk} />
        {opened ? (
          <div id="shift">
            <OpenedShift key={opened.id} desk={desk} shift={opened} />
          </div>
        ) : null}
        <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[3fr_2fr]">
          <div className="min-w-0">
            {months.length > 1 ? (
              <Tabs
                label={t("months")}
                tabs={months.map((tab) => ({ href: `?month=${tab}`, label: tab, here: tab === month }))}
              />
            ) : null}
            <Panel
              title={t("paper")}
              aside={lines.some(({ shifts }) => shifts.some((shift) => shift?.provisional)) && t("provisional")}
              actions={plans && <ShiftForm desk={desk} />}
            >
              <RosterTable desk={desk} lines={lines} linkOf={({ id }) => `?month=${month}&shift=${id}#shift`} />
            </Panel>
          </div>
          <div className="flex min-w-0 flex-col gap-4">
            {plans ? <DutyLeavePanel desk={desk} /> : null}
            <Ledgers desk={desk} />
          </div>
        </div>
      </div>
      <PageFindings actor={actor} eventId={event.id} page="here" mendedAt={["duty"]} />
    </>
  )
}
