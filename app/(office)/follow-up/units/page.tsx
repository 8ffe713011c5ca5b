import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { ledgerFor } from "@/lib/follow-up/follow-up/queries/pages"
import { figuresOf } from "@/lib/follow-up/follow-up/rules/figures"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { figuresText, unitsTable } from "@/lib/follow-up/follow-up/templates/lists"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { addressWith, NameLink, type SearchParams } from "../../directory/_components/frame"
import { PAPERS } from "../_components/wording"

export async function generateMetadata() {
  return { title: (await getTranslations("followUp"))("units.title") }
}

/** The on-time rates of the units, as they stand or as of a day. */
export default async function UnitRatesPage({ searchParams }: { searchParams: SearchParams }) {
  const { day } = ledgerView.parse(await searchParams)
  const ledger = await ledgerFor(await requireActor(), day, clock.now())
  if (!ledger) notFound()
  const t = await getTranslations("followUp")
  const words = { t, locale: await currentLocale(), today: ledger.day }
  const table = unitsTable(ledger, words)
  const rows = table.rows.slice(0, -1).map(([name, ...figures], at) => {
    const unit = (
      <NameLink key="unit" href={addressWith("/follow-up", { q: String(name).slice(0, 60) })}>
        {name}
      </NameLink>
    )
    return { key: `${at} ${name}`, cells: [unit, ...figures] }
  })
  const paper = `${PAPERS}?paper=units&day=${day}`
  return (
    <>
      <PageHead
        title={t("units.title")}
        lead={`${t("asOf", { day: ledger.day })} · ${figuresText(figuresOf(ledger), words)}`}
        actions={<FileLink href={paper}>{t("export.print")}</FileLink>}
      />

      <Panel>
        <List
          foot={table.rows.at(-1)}
          filters={<DayField name="day" label={t("fields.day")} defaultValue={day} />}
          exportTo={`${paper}&format=xlsx`}
          label={t("units.title")}
          columns={table.columns.map(({ header }) => header)}
          rows={ledger.lines.length > 0 ? rows : []}
          empty={t("empty.units")}
        />
        <p className="m-0 border-line border-t px-4 py-3 text-ink-2 text-sm">{t("figures.formula")}</p>
      </Panel>
    </>
  )
}
