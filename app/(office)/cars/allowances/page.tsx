import { getTranslations } from "next-intl/server"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { EmptyState, Panel } from "@/components/ui/panel"
import { type AllowanceYear, allowancesFor } from "@/lib/cars/car-accounts/queries/allowances"
import { payerKey } from "@/lib/cars/car-accounts/schema/money"
import { warningText } from "@/lib/cars/car-accounts/templates/words"
import { clauses } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import {
  AccountFrame,
  accountWords,
  ExportLinks,
  Figure,
  NotKeeper,
  type SearchParams,
  typedYuan,
  YearTurner,
  yearIn,
} from "../_components/account-parts"
import { AllowanceBar, againstLastYear, warningClass } from "../_components/allowance-panel"
import { changeAllowanceAction, grantAllowancesAction, repeatAllowancesAction } from "../register/actions"

const FIGURES = ["granted", "used", "balance", "forecast", "saved"] as const

export async function generateMetadata() {
  return { title: (await getTranslations("carAccounts"))("allowances.title") }
}

async function AllowanceTable({ shown: { allowances, year, progress, today } }: { shown: AllowanceYear }) {
  const { t, locale, yuan } = await accountWords()
  const month = today.startsWith(String(year)) ? today.slice(0, 7) : `${year}-${progress > 0 ? "12" : "01"}`
  const figure = (column: (typeof FIGURES)[number], fen: number | null) =>
    fen === null ? (
      ""
    ) : (
      <Figure key={column} label={t(`columns.${column}`)}>
        {yuan(fen)}
      </Figure>
    )
  const rows = allowances.map((own) => {
    const payer = payerKey(own.payer)
    return {
      key: payer,
      values: [undefined, undefined, ...FIGURES.map((column) => own[column] ?? undefined)],
      cells: [
        <Link
          key="name"
          href={`/cars/allowances/statement?month=${month}&payer=${payer}`}
          className="font-medium text-blue"
        >
          {own.payer.name}
        </Link>,
        <AllowanceBar key="bar" allowance={own} progress={progress} />,
        ...FIGURES.map((column) => figure(column, own[column])),
        <span key="warning" className={warningClass(own)}>
          {warningText(t, own, locale)}
        </span>,
        <FormDialog
          key="change"
          size="sm"
          label={t("edit")}
          about={own.payer.name}
          lead={t("allowances.changeLead")}
          submit={t("save")}
          done={t("saved")}
          action={changeAllowanceAction}
          fixed={{ year, payer }}
        >
          <TextField
            required
            name="fen"
            inputMode="decimal"
            maxLength={30}
            label={t("allowances.amount")}
            defaultValue={typedYuan(own.base)}
          />
        </FormDialog>,
      ],
    }
  })
  const sums = FIGURES.map((column) =>
    figure(column, column === "forecast" ? null : allowances.reduce((sum, own) => sum + own[column], 0)),
  )
  const columns = (["payer", "progress", ...FIGURES, "warning", "change"] as const).map((column) => ({
    title: t(`columns.${column}`),
    actions: column === "change",
  }))
  return <List label={t("allowances.title")} columns={columns} rows={rows} foot={[t("total"), "", ...sums]} />
}

export default async function AllowancesPage({ searchParams }: { searchParams: SearchParams }) {
  const shown = await allowancesFor(await requireActor(), yearIn.parse((await searchParams).year), clock.now())
  if (!shown) return <NotKeeper part="allowances" />
  const { t, locale } = await accountWords()
  const { year, allowances } = shown
  const progress = t("allowances.progress", { year: String(year), percent: Math.round(shown.progress * 100) })
  const actions = (
    <>
      {allowances.length > 0 ? <ExportLinks parameters={{ list: "allowances", period: String(year) }} /> : null}
      <FormDialog
        tone="primary"
        label={t("allowances.grant")}
        lead={t("allowances.grantLead", { year: String(year) })}
        submit={t("save")}
        done={t("saved")}
        action={grantAllowancesAction}
        fixed={{ year }}
      >
        <PersonPicker name="personIds" label={t("allowances.people")} />
        <UnitPicker name="unit" knownOnly label={t("allowances.unit")} hint={t("allowances.unitHint")} />
        <TextField required name="fen" inputMode="decimal" maxLength={30} label={t("allowances.amount")} />
      </FormDialog>
    </>
  )
  const repeat = (
    <ActionButton label={t("allowances.repeat")} done={t("saved")} action={repeatAllowancesAction} input={{ year }} />
  )
  return (
    <AccountFrame
      part="allowances"
      lead={clauses([progress, againstLastYear(t, shown, locale)], locale)}
      actions={actions}
      bar={<YearTurner path="/cars/allowances" year={year} />}
    >
      <Panel>
        {allowances.length > 0 ? (
          <AllowanceTable shown={shown} />
        ) : (
          <EmptyState title={t("allowances.empty")} action={shown.lastYearHadAllowances ? repeat : undefined}>
            {t("allowances.optional")}
          </EmptyState>
        )}
      </Panel>
      {allowances.length > 0 ? <p className="m-0 text-ink-2 text-sm">{t("allowances.explained")}</p> : null}
    </AccountFrame>
  )
}
