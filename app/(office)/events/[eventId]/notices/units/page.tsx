import { notFound } from "next/navigation"
import { useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import { Picker } from "@/components/core/directory/picker"
import { TellingDialog } from "@/components/core/notices/telling"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { Link } from "@/components/ui/link"
import { PageFilters } from "@/components/ui/list/filters"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { mayRunEvent } from "@/lib/core/events/policy"
import { keptTexts } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { TALLY_COLUMNS } from "@/lib/core/notices/rules/tally"
import { groupedBy } from "@/lib/kernel/grouped"
import { requireActor } from "@/lib/platform/auth"
import { staffChoices } from "@/lib/session/tasks/queries/staff"
import { answerableBy, keptOfReplies, unitAgentsOf } from "@/lib/session/unit-receipts/queries/units"
import { replyText, unitTotals } from "@/lib/session/unit-receipts/rules/replies"
import type { UnitMember } from "@/lib/session/unit-receipts/schema"
import { AGENT_ROLES } from "@/lib/session/unit-receipts/schema"
import { unitAgentAction } from "../actions"
import type { NoticePageProps } from "../notice-tabs"
import { NoticeTabPage, titleOfTab } from "../notice-tabs"
import { ToSettle } from "./to-settle"
export const generateMetadata = titleOfTab("units")

const OPTIONAL_COLUMNS = ["along", "nights"] as const

type TableProps = { unit: string; members: readonly UnitMember[]; kept: ReadonlyMap<string, KeptColumns> }

function MemberTable({ unit, members, kept }: TableProps) {
  const t = useTranslations("unitReceipts")
  const notices = useTranslations("notices")
  return (
    <List
      label={unit}
      columns={[t("fields.name"), t("fields.post"), t("standing"), t("title")]}
      rows={members.map(({ id, name, post, standing, reply }) => ({
        key: id,
        cells: [
          name,
          post,
          notices(`standing.${standing}`),
          reply && [replyText(reply, t), ...keptTexts(kept.get(id) ?? [])].join(" · "),
        ],
      }))}
    />
  )
}

export default async function UnitsPage({ params, searchParams }: NoticePageProps) {
  const [actor, { eventId }, asked, t] = await Promise.all([
    requireActor(),
    params,
    searchParams,
    getTranslations("unitReceipts"),
  ])
  const pageData = (await answerableBy(actor, eventId)) ?? notFound()
  const agents = await unitAgentsOf(eventId)
  const byUnit = groupedBy(
    pageData.members.flatMap((member) => member.units.map((unit) => ({ ...member, unit }))),
    ({ unit }) => unit,
  )
  const unit = String(asked.unit ?? "")
  const members = byUnit.get(unit)
  const { nameOf, leaders, staff } = await staffChoices(eventId, [
    ...agents.map(({ participationId }) => participationId),
    ...(members?.map(({ id }) => id) ?? []),
  ])
  const agentOf = (name: string, role: string): string =>
    agents.find((agent) => agent.unit === name && agent.role === role)?.participationId ?? ""
  const runs = mayRunEvent(actor, pageData.membership)
  const paper = `/api/events/${eventId}/documents/receipt?unit=`
  const columns = [...TALLY_COLUMNS, ...OPTIONAL_COLUMNS.filter((column) => unitTotals(pageData.members)[column] > 0)]
  const rows = [...byUnit]
    .filter(([name, own]) => agentOf(name, "liaison") || own.some(({ units }) => units[0] === name))
    .map(([name, own]) => {
      const totals = unitTotals(own)
      return {
        key: name,
        cells: [
          <Link
            key="unit"
            href={`?${new URLSearchParams({ unit: name })}#unit`}
            className="inline-block min-h-6 text-blue"
          >
            {name}
          </Link>,
          nameOf(agentOf(name, "liaison")) || "—",
          ...columns.map((column) => totals[column]),
        ],
      }
    })
  return (
    <NoticeTabPage
      access={pageData}
      here="units"
      lead={t("lead")}
      actions={
        <>
          <FileLink href={`${paper}&format=xlsx`}>{t("download")}</FileLink>
          <LinkButton tone="primary" href={`/events/${eventId}/notices/units/import`}>
            {t("import")}
          </LinkButton>
        </>
      }
    >
      {runs ? <ToSettle event={pageData.event} members={pageData.members} /> : null}
      {members ? (
        <div id="unit">
          <Panel
            title={unit}
            aside={nameOf(agentOf(unit, "liaison"))}
            className="border-blue"
            actions={
              <>
                {AGENT_ROLES.filter(
                  (role) => role === "liaison" || (runs && pageData.event.settings.notices.headsFirst),
                ).map((role) => (
                  <TellingDialog
                    key={role}
                    size="sm"
                    label={t(`name.${role}`)}
                    lead={t("agentLead")}
                    submit={t("save")}
                    action={unitAgentAction}
                    fixed={{ eventId, unit, role }}
                  >
                    <Picker
                      name="participationId"
                      label={t(`roles.${role}`)}
                      empty={t("nobody")}
                      from={leaders.filter(({ id }) => [...members, ...staff].some((person) => person.id === id))}
                      given={[agentOf(unit, role)]}
                    />
                  </TellingDialog>
                ))}
                <FileLink size="sm" href={paper + encodeURIComponent(unit)}>
                  {t("onPaper")}
                </FileLink>
                <FileLink size="sm" href={`${paper}${encodeURIComponent(unit)}&format=xlsx`}>
                  Excel
                </FileLink>
              </>
            }
          >
            <MemberTable unit={unit} members={members} kept={await keptOfReplies(actor, eventId)} />
          </Panel>
        </div>
      ) : null}
      <Panel
        title={t("all")}
        actions={
          <PageFilters>
            <SelectField key={unit} name="unit" hideLabel label={t("unit")} defaultValue={unit}>
              <option value="">{t("all")}</option>
              {optionsFor([...byUnit.keys()], (name) => name)}
            </SelectField>
          </PageFilters>
        }
      >
        <List
          label={t("all")}
          columns={[t("unit"), t("roles.liaison"), ...columns.map((column) => t(`totals.${column}`))]}
          rows={rows}
        />
      </Panel>
    </NoticeTabPage>
  )
}
