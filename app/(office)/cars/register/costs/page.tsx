import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { type VehicleAccounts, vehicleAccountsFor } from "@/lib/cars/car-accounts/queries/vehicle-accounts"
import type { Expense } from "@/lib/cars/car-accounts/rules/vehicle-account"
import { EXPENSE_KINDS } from "@/lib/cars/car-accounts/schema/money"
import { pageOf } from "@/lib/core/directory/rules/paging"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import {
  AccountFrame,
  accountWords,
  ExportLinks,
  Figure,
  FleetOptions,
  NotKeeper,
  Pair,
  type SearchParams,
  typedYuan,
  YearTurner,
  yearIn,
} from "../../_components/account-parts"
import { deleteCarExpenseAction, saveCarExpenseAction } from "../actions"

const PATH = "/cars/register/costs"

const costsView = z.object({
  year: yearIn,
  q: z.string().trim().max(60).catch(""),
  page: z.coerce.number().int().min(1).catch(1),
})

export async function generateMetadata() {
  return { title: (await getTranslations("carAccounts"))("costs.title") }
}

async function ExpenseDialog({
  costs: { vehicles, today },
  expense,
  about,
}: {
  costs: VehicleAccounts
  expense?: Expense
  about?: string
}) {
  const t = await getTranslations("carAccounts")
  const opener = expense
    ? ({ label: t("edit"), about, size: "sm" } as const)
    : ({ label: t("costs.add"), tone: "primary" } as const)
  return (
    <FormDialog
      {...opener}
      submit={t("save")}
      done={t("saved")}
      action={saveCarExpenseAction}
      fixed={{ expenseId: expense?.id ?? "" }}
    >
      <Pair>
        <SelectField required name="vehicleId" label={t("columns.vehicle")} defaultValue={expense?.vehicleId}>
          <FleetOptions of={vehicles} chosen={expense?.vehicleId} />
        </SelectField>
        <DayField required name="day" max={today} label={t("columns.day")} defaultValue={expense?.day ?? today} />
        <SelectField name="kind" label={t("columns.expenseKind")} defaultValue={expense?.kind}>
          {EXPENSE_KINDS.map((kind) => (
            <option key={kind} value={kind}>
              {t(`expenseKinds.${kind}`)}
            </option>
          ))}
        </SelectField>
        <TextField
          required
          name="fen"
          inputMode="decimal"
          maxLength={30}
          label={t("columns.amount")}
          defaultValue={typedYuan(expense?.fen)}
        />
        <TextField
          name="litres"
          type="number"
          step="0.001"
          min={0}
          label={t("columns.litres")}
          defaultValue={(expense?.millilitres ?? 0) / 1000 || ""}
        />
        <TextField name="note" maxLength={200} label={t("columns.note")} defaultValue={expense?.note} />
      </Pair>
    </FormDialog>
  )
}

async function AccountsTable({ costs }: { costs: VehicleAccounts }) {
  const { t, yuan } = await accountWords()
  const counted = (["vehicle", "trips", "km", "litres", "consumption"] as const).map((column) => t(`columns.${column}`))
  const spent = [
    ...EXPENSE_KINDS.map((kind) => t(`expenseKinds.${kind}`)),
    t("columns.extra"),
    t("columns.sum"),
    t("columns.perKm"),
  ]
  const rows = costs.accounts.map((own) => ({
    key: own.vehicle.id,
    values: [
      ...counted.map(() => undefined),
      ...[...own.byKind, own.tolls, own.total, own.fenPerKm].map((fen) => fen ?? undefined),
    ],
    cells: [
      <b key="name" className="whitespace-nowrap">
        {own.vehicle.name}
      </b>,
      own.trips,
      own.metres / 1000,
      own.litres,
      own.litresPer100Km ?? "",
      ...spent.map((label, at) => {
        const fen = [...own.byKind, own.tolls, own.total, own.fenPerKm][at]
        return typeof fen === "number" ? (
          <Figure key={label} label={label}>
            {yuan(fen)}
          </Figure>
        ) : (
          ""
        )
      }),
    ],
  }))
  return <List label={t("costs.title")} columns={[...counted, ...spent]} rows={rows} empty={t("costs.noVehicles")} />
}

export default async function VehicleCostsPage({ searchParams }: { searchParams: SearchParams }) {
  const view = costsView.parse(await searchParams)
  const costs = await vehicleAccountsFor(await requireActor(), view.year, clock.now())
  if (!costs) return <NotKeeper part="costs" />
  const { t, yuan } = await accountWords()
  const nameOf = (vehicleId: string): string | undefined => costs.vehicles.find(({ id }) => id === vehicleId)?.name
  const aboutOf = ({ day, kind, vehicleId }: Expense): string =>
    `${day} ${nameOf(vehicleId)} ${t(`expenseKinds.${kind}`)}`
  const found = costs.expenses.filter((expense) => `${aboutOf(expense)} ${expense.note}`.includes(view.q))
  const { skip, take, total, page, pages } = pageOf(found.length, view.page)
  const rows = found.slice(skip, skip + take).map((expense) => {
    const { id, day, kind, fen, millilitres, note } = expense
    const vehicle = nameOf(expense.vehicleId)
    const about = aboutOf(expense)
    const change = (
      <span key="change" className="flex gap-2">
        <ExpenseDialog costs={costs} expense={expense} about={about} />
        <FormDialog
          size="sm"
          label={t("delete")}
          about={about}
          submit={t("delete")}
          done={t("deleted")}
          action={deleteCarExpenseAction}
          fixed={{ expenseId: id }}
        />
      </span>
    )
    return {
      key: id,
      cells: [
        day,
        vehicle,
        t(`expenseKinds.${kind}`),
        <Figure key="fen" label={t("columns.amount")}>
          {yuan(fen)}
        </Figure>,
        millilitres / 1000 || "",
        note,
        change,
      ],
    }
  })
  const columns = (["day", "vehicle", "expenseKind", "amount", "litres", "note", "change"] as const).map((column) => ({
    title: t(`columns.${column}`),
    actions: column === "change",
  }))
  const actions = (
    <>
      <ExportLinks parameters={{ list: "costs", period: String(costs.year) }} />
      {costs.vehicles.length > 0 ? <ExpenseDialog costs={costs} /> : null}
    </>
  )
  return (
    <AccountFrame
      part="costs"
      lead={t("costs.lead")}
      actions={actions}
      bar={<YearTurner path={PATH} year={costs.year} />}
    >
      <Panel>
        <AccountsTable costs={costs} />
      </Panel>
      <Panel title={t("statement.lines")}>
        <List
          paged={{ found: total, page, pages }}
          label={t("statement.lines")}
          columns={columns}
          rows={rows}
          empty={t("costs.empty")}
        />
      </Panel>
    </AccountFrame>
  )
}
