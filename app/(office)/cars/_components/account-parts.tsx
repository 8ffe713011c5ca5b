import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { z } from "zod"
import { LinkButton } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { type NamedPayer, PAYER_KINDS, payerKey, yearInput } from "@/lib/cars/car-accounts/schema/money"
import { payerName } from "@/lib/cars/car-accounts/templates/words"
import { groupedBy } from "@/lib/kernel/grouped"
import { localeOf } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { StepButtons } from "../../history/step-buttons"

export type SearchParams = Promise<Record<string, string | string[] | undefined>>

/** The year in an address; anything else counts as none. */
export const yearIn = z.coerce.number().pipe(yearInput).optional().catch(undefined)

/** The words of the register and the accounts, and amounts with their fen. */
export async function accountWords() {
  const t = await getTranslations("carAccounts")
  const locale = localeOf(await getLocale())
  return { t, locale, yuan: (fen: number): string => yuanText(fen, locale, { withFen: true }) }
}

const PARTS = {
  register: { tab: "register", path: "/cars/register" },
  costs: { tab: "register", path: "/cars/register/costs" },
  prices: { tab: "register", path: "/cars/register/prices" },
  allowances: { tab: "allowances", path: "/cars/allowances" },
  statement: { tab: "allowances", path: "/cars/allowances/statement" },
} as const

type FrameProps = {
  part: keyof typeof PARTS
  title?: string
  lead?: string
  actions?: ReactNode
  bar?: ReactNode
  children: ReactNode
}

/** A page under 行车记录 or 包干经费. `bar` chooses what it shows, and stands beside the links to the tab's other pages. */
export async function AccountFrame({ part, title, lead, actions, bar, children }: FrameProps) {
  const t = await getTranslations("carAccounts")
  const { tab } = PARTS[part]
  const others = (["register", "costs", "prices", "allowances", "statement"] as const).filter(
    (other) => PARTS[other].tab === tab && (other !== part || title),
  )
  return (
    <>
      <PageHead
        title={title ?? t(`${part}.title`)}
        lead={lead}
        actions={
          <>
            <StepButtons area="car-accounts" />
            {actions}
          </>
        }
      />
      <div className="flex flex-col gap-4">
        <div className="flex flex-wrap items-end gap-x-4 gap-y-2">
          {bar}
          <div className="ml-auto flex flex-wrap gap-x-4">
            {others.map((other) => (
              <Link key={other} href={PARTS[other].path} className="inline-flex min-h-9 items-center text-blue">
                {t(`${other}.title`)}
              </Link>
            ))}
          </div>
        </div>
        {children}
      </div>
    </>
  )
}

/** In place of a page of the accounts, for those who do not keep them. */
export async function NotKeeper({ part }: Pick<FrameProps, "part">) {
  const t = await getTranslations("carAccounts")
  return (
    <AccountFrame part={part}>
      <Panel>
        <EmptyState title={t("notKeeper")}>{t("notKeeperBody")}</EmptyState>
      </Panel>
    </AccountFrame>
  )
}

export async function YearTurner({ path, year }: { path: string; year: number }) {
  const t = await getTranslations("carAccounts")
  return (
    <div className="flex items-center gap-3">
      <LinkButton href={`${path}?year=${year - 1}`}>{t("yearBefore")}</LinkButton>
      <span className="font-semibold">{t("year", { year: String(year) })}</span>
      <LinkButton href={`${path}?year=${year + 1}`}>{t("yearAfter")}</LinkButton>
    </div>
  )
}

/** The same list as a PDF and as a spreadsheet. Blank parameters are left out. */
export async function ExportLinks({ parameters }: { parameters: Readonly<Record<string, string>> }) {
  const t = await getTranslations("carAccounts")
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== ""))
  return (
    <>
      <FileLink href={`/cars/export?${query}&format=pdf`}>{t("print")}</FileLink>
      <FileLink href={`/cars/export?${query}`}>{t("export")}</FileLink>
    </>
  )
}

type PayerProps = {
  name: string
  label: string
  payers: readonly NamedPayer[]
  chosen?: NamedPayer
  children?: ReactNode
}

/** `children`: options that come first. */
export async function PayerSelect({ name, label, payers, chosen, children }: PayerProps) {
  const t = await getTranslations("carAccounts")
  const all = new Map([...(chosen ? [chosen] : []), ...payers].map((payer) => [payerKey(payer), payer]))
  const byKind = groupedBy(all.values(), ({ kind }) => kind)
  return (
    <SelectField name={name} label={label} defaultValue={chosen && payerKey(chosen)}>
      {children}
      {PAYER_KINDS.filter((kind) => byKind.has(kind)).map((kind) => (
        <optgroup key={kind} label={t(`payers.${kind}`)}>
          {byKind.get(kind)?.map((payer) => (
            <option key={payer.id} value={payerKey(payer)}>
              {payerName(t, payer)}
            </option>
          ))}
        </optgroup>
      ))}
    </SelectField>
  )
}

/** Vehicles or drivers to choose from. Retired ones are offered only where they are chosen already. */
export const FleetOptions = ({
  of,
  chosen,
}: {
  of: readonly { id: string; name: string; retired: boolean }[]
  chosen?: string
}) =>
  of
    .filter(({ id, retired }) => !retired || id === chosen)
    .map(({ id, name }) => (
      <option key={id} value={id}>
        {name}
      </option>
    ))

export const Pair = ({ children }: { children: ReactNode }) => (
  <div className="grid gap-3 sm:grid-cols-2">{children}</div>
)

/** A figure in a table. On a phone, where the table has no headings, `label` stands before it. */
export const Figure = ({ label, children }: { label: string; children: ReactNode }) => (
  <span className="whitespace-nowrap tabular-nums">
    <span aria-hidden="true" className="mr-1 text-ink-2 sm:hidden">
      {label}
    </span>
    {children}
  </span>
)

/** How a field shows stored fen. */
export const typedYuan = (fen: number | null | undefined): string =>
  fen === null || fen === undefined ? "" : String(fen / 100)
