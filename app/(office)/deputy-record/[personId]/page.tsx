import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { othersWithEntries, recordOf } from "@/lib/deputies/deputy-record/queries/records"
import { summaryTable } from "@/lib/deputies/deputy-record/rules/papers"
import { mandateText } from "@/lib/deputies/deputy-record/rules/words"
import { recordView } from "@/lib/deputies/deputy-record/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import type { SearchParams } from "../../directory/_components/frame"
import { YearForm } from "../../directory/_components/year"
import { addRecordEntriesAction } from "../actions"
import { EntryFields } from "../entry-fields"
import { recordPaperAddress } from "../paper-address"
import { CorrectionsPanel } from "./corrections"
import { LinesPanel, UnconfirmedPanel } from "./lines"

export async function generateMetadata() {
  return { title: (await getTranslations("deputyRecord"))("title") }
}

type Props = { params: Promise<{ personId: string }>; searchParams: SearchParams }

export default async function DeputyRecordPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { personId } = await params
  const record = (await recordOf(personId, recordView.parse(await searchParams), actor, clock.now())) ?? notFound()
  const t = await getTranslations("deputyRecord")
  const { deputy, year, today, inOffice } = record
  const summary = summaryTable(record.lines, record.points, t)
  const actions = (
    <>
      <LinkButton href={`/directory/people/${personId}`}>{t("toPerson")}</LinkButton>
      {(inOffice ? (["sheets", "public"] as const) : []).map((paper) => (
        <FileLink key={paper} href={recordPaperAddress({ paper, person: personId, body: deputy.bodyId, year })}>
          {t(`print.${paper}`)}
        </FileLink>
      ))}
      <FormDialog
        tone="primary"
        label={t("entry.add")}
        submit={t("save")}
        done={t("entry.added")}
        action={addRecordEntriesAction}
        fixed={{ bodyId: deputy.bodyId, personIds: [personId] }}
      >
        <EntryFields year={year} today={today} />
      </FormDialog>
    </>
  )
  return (
    <>
      <PageHead
        title={t("titleOf", { name: deputy.name, year: String(year) })}
        lead={[deputy.delegation, deputy.unit, deputy.post, mandateText(deputy, year, t)].filter(Boolean).join(" · ")}
        actions={actions}
      />
      <div className="flex flex-col gap-4">
        <UnconfirmedPanel record={record} />
        <CorrectionsPanel corrections={record.corrections} />
        <YearForm year={String(year)} />
        {inOffice ? (
          <div className="grid items-start gap-4 xl:grid-cols-[minmax(0,2fr)_minmax(0,1fr)]">
            <LinesPanel record={record} others={await othersWithEntries(actor, record.lines)} />
            <Panel title={summary.title}>
              <List
                fixed
                label={summary.title}
                columns={summary.columns.map(({ header }) => header)}
                rows={summary.rows.map((cells) => ({ key: String(cells[0]), cells }))}
                empty={t("empty")}
              />
            </Panel>
          </div>
        ) : (
          <EmptyState title={t("notInOffice", { year: String(year) })} />
        )}
      </div>
    </>
  )
}
