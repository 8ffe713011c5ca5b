import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { PageFilters } from "@/components/ui/list/filters"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { type Statements, statementsFor } from "@/lib/cars/car-accounts/queries/allowances"
import { payersFor } from "@/lib/cars/car-accounts/queries/payers"
import { isCost, type Statement } from "@/lib/cars/car-accounts/rules/allowance"
import { monthInput, type NamedPayer, payerKey } from "@/lib/cars/car-accounts/schema/money"
import { statementLines, unrecordedNotes } from "@/lib/cars/car-accounts/templates/statement-lines"
import { payerName } from "@/lib/cars/car-accounts/templates/words"
import { officialMonth } from "@/lib/kernel/official/dates"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import {
  AccountFrame,
  accountWords,
  ExportLinks,
  Figure,
  NotKeeper,
  Pair,
  PayerSelect,
  type SearchParams,
} from "../../_components/account-parts"
import { addCarEntryAction, reverseCarEntryAction } from "../../register/actions"

const PATH = "/cars/allowances/statement"
const statementView = z.object({ month: monthInput.optional().catch(undefined), payer: z.string().max(80).catch("") })

export async function generateMetadata() {
  return { title: (await getTranslations("carAccounts"))("statement.title") }
}

async function Summary({ shown: { statements, month } }: { shown: Statements }) {
  const { t, yuan } = await accountWords()
  const figure = (column: "opening" | "added" | "spent" | "closing", fen: number) => (
    <Figure key={column} label={t(`columns.${column}`)}>
      {yuan(fen)}
    </Figure>
  )
  const rows = statements.map(({ payer, hasAllowance, opening, granted, used, closing }) => ({
    key: payerKey(payer),
    values: hasAllowance ? [undefined, opening, granted, used, closing] : [undefined, undefined, undefined, used],
    cells: [
      <Link key="name" href={`${PATH}?month=${month}&payer=${payerKey(payer)}`} className="font-medium text-blue">
        {payerName(t, payer)}
      </Link>,
      hasAllowance && figure("opening", opening),
      hasAllowance && figure("added", granted),
      figure("spent", used),
      hasAllowance && figure("closing", closing),
    ],
  }))
  const total = [
    t("total"),
    "",
    "",
    figure(
      "spent",
      statements.reduce((sum, { used }) => sum + used, 0),
    ),
  ]
  const columns = (["payer", "opening", "added", "spent", "closing"] as const).map((column) => t(`columns.${column}`))
  return (
    <List
      label={t("statement.summary")}
      columns={columns}
      rows={rows}
      foot={rows.length > 1 ? total : undefined}
      empty={t("statement.noLines")}
    />
  )
}

async function Lines({ statement, shown }: { statement: Statement; shown: Statements }) {
  const { t, locale, yuan } = await accountWords()
  const rows = statementLines(statement, shown, { t, locale }).map(
    ({ entry, stands, corrects, fen, balance, ticket, text }) => ({
      key: `${entry.id} ${corrects?.by.id}`,
      cells: [
        <span key="day" className="whitespace-nowrap">
          {entry.day}
        </span>,
        entry.tripId && (
          <Link key="trip" href={`/cars/register/${entry.tripId}`} className="whitespace-nowrap text-blue">
            {ticket || t("register.unnumbered")}
          </Link>
        ),
        <span key="text" className={stands || corrects ? undefined : "text-ink-2"}>
          {text}
        </span>,
        !isCost(entry) && (
          <Figure key="credit" label={t("columns.credit")}>
            {yuan(fen)}
          </Figure>
        ),
        isCost(entry) && (
          <Figure key="debit" label={t("columns.debit")}>
            {yuan(0 - fen)}
          </Figure>
        ),
        statement.hasAllowance && (
          <Figure key="balance" label={t("columns.balance")}>
            {yuan(balance)}
          </Figure>
        ),
        stands && (entry.kind === "TOP_UP" || entry.kind === "OTHER") && (
          <FormDialog
            key="reverse"
            size="sm"
            label={t("statement.reverse")}
            about={entry.note}
            lead={t("statement.reverseLead")}
            submit={t("statement.reverse")}
            done={t("saved")}
            action={reverseCarEntryAction}
            fixed={{ entryId: entry.id }}
          />
        ),
      ],
    }),
  )
  const columns = (["day", "ticket", "text", "credit", "debit", "balance", "change"] as const).map((column) => ({
    title: t(`columns.${column}`),
    actions: column === "change",
  }))
  return (
    <Panel title={t("statement.lines")} aside={payerName(t, statement.payer)}>
      <List fixed label={t("statement.lines")} columns={columns} rows={rows} empty={t("statement.noLines")} />
    </Panel>
  )
}

async function EntryDialog({
  payers,
  chosen,
  day,
}: {
  payers: readonly NamedPayer[]
  chosen?: NamedPayer
  day: string
}) {
  const t = await getTranslations("carAccounts")
  return (
    <FormDialog
      label={t("statement.add")}
      lead={t("statement.addLead")}
      submit={t("save")}
      done={t("saved")}
      action={addCarEntryAction}
      fixed={{}}
    >
      <Pair>
        <PayerSelect name="payer" label={t("columns.payer")} payers={payers} chosen={chosen} />
        <SelectField name="kind" label={t("columns.expenseKind")}>
          <option value="OTHER">{t("entryKinds.OTHER")}</option>
          <option value="TOP_UP">{t("entryKinds.TOP_UP")}</option>
        </SelectField>
        <DayField required name="day" label={t("columns.day")} defaultValue={day} />
        <TextField required name="fen" maxLength={30} label={t("columns.amount")} />
      </Pair>
      <TextField required name="note" maxLength={200} label={t("columns.text")} />
    </FormDialog>
  )
}

export default async function StatementPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const { payer, ...view } = statementView.parse(await searchParams)
  const shown = await statementsFor(actor, { ...view, payer }, clock.now())
  if (!shown) return <NotKeeper part="statement" />
  const { t, locale } = await accountWords()
  const { month, today } = shown
  const [lacking] = unrecordedNotes(shown.unrecorded, { t, locale, zone: shown.zone })
  const chosen = payer ? shown.statements[0] : undefined
  const actions = (
    <>
      <ExportLinks parameters={{ list: "statement", period: month, payer }} />
      <EntryDialog
        payers={await payersFor(actor)}
        chosen={chosen?.payer}
        day={today.startsWith(month) ? today : `${month}-01`}
      />
    </>
  )
  const bar = (
    <>
      <PageFilters>
        <TextField name="month" type="month" required min="1900-01" label={t("month")} defaultValue={month} />
      </PageFilters>
      {payer ? <LinkButton href={`${PATH}?month=${month}`}>{t("statement.everybody")}</LinkButton> : null}
    </>
  )
  return (
    <AccountFrame
      part="statement"
      lead={t("statement.lead", { month: officialMonth(month, locale) })}
      actions={actions}
      bar={bar}
    >
      {lacking ? <Callout tone="amber">{lacking}</Callout> : null}
      <Panel>
        <Summary shown={shown} />
      </Panel>
      {chosen ? <Lines statement={chosen} shown={shown} /> : null}
      <p className="m-0 text-ink-2 text-sm">{t("statement.rule")}</p>
    </AccountFrame>
  )
}
