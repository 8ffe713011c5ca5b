import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { type AllowanceYear, allowancesFor } from "@/lib/cars/car-accounts/queries/allowances"
import type { Allowance } from "@/lib/cars/car-accounts/rules/allowance"
import { payerKey } from "@/lib/cars/car-accounts/schema/money"
import { type Words, warningText } from "@/lib/cars/car-accounts/templates/words"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { yuanText } from "@/lib/kernel/money"
import { clock } from "@/lib/platform/clock"
import { accountWords } from "./account-parts"

const percent = (part: number): string => `${Math.max(0, Math.min(100, part * 100))}%`

/** How much of an allowance is used, with a line where the year stands. The figures beside it say the same. */
export const AllowanceBar = ({
  allowance: { used, granted, warning },
  progress,
}: {
  allowance: Allowance
  progress: number
}) => (
  <span aria-hidden="true" className="relative inline-block h-2 w-28 shrink-0 rounded-full bg-paper-3">
    <span
      className={classNames(
        "block h-2 rounded-full",
        warning === "overdrawn" ? "bg-seal" : warning ? "bg-amber" : "bg-pine",
      )}
      style={{ width: percent(used / Math.max(1, granted)) }}
    />
    <span className="absolute -top-0.5 h-3 w-0.5 bg-ink" style={{ left: percent(progress) }} />
  </span>
)

export const warningClass = ({ warning }: Allowance): string => (warning === "overdrawn" ? "text-seal" : "text-amber")

/** "" when the year before has no costs. */
export const againstLastYear = (t: Words, { lessThanLastYear: fen }: AllowanceYear, locale: Locale): string =>
  fen === null
    ? ""
    : t(fen < 0 ? "allowances.moreThanBefore" : "allowances.lessThanBefore", { yuan: yuanText(Math.abs(fen), locale) })

/** This year's allowances, for under the dispatch board. Nothing where the office has none, or the actor does not keep them. */
export async function AllowancePanel({ actor }: { actor: Actor }) {
  const year = await allowancesFor(actor, undefined, clock.now())
  if (!year || year.allowances.length === 0) return null
  const { t, locale } = await accountWords()
  return (
    <Panel
      title={t("allowances.title")}
      aside={t("allowances.progress", { year: String(year.year), percent: Math.round(year.progress * 100) })}
      actions={<span className="text-ink-2 text-sm">{againstLastYear(t, year, locale)}</span>}
    >
      <ul className="m-0 -mb-px grid list-none p-0 lg:grid-cols-2">
        {year.allowances.map((allowance) => (
          <li key={allowance.payer.id} className="flex flex-wrap items-center gap-x-3 border-line-2 border-b px-4 py-2">
            <Link
              href={`/cars/allowances/statement?payer=${payerKey(allowance.payer)}`}
              className="w-16 break-words text-ink"
            >
              {allowance.payer.name}
            </Link>
            <AllowanceBar allowance={allowance} progress={year.progress} />
            {allowance.balance < 0 ? null : (
              <span className="tabular-nums">
                {t("allowances.left", { yuan: yuanText(allowance.balance, locale) })}
              </span>
            )}
            <span className={classNames("text-sm", warningClass(allowance))}>{warningText(t, allowance, locale)}</span>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
