import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Badge } from "@/components/ui/badge"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { DutyPageData } from "@/lib/day/duty/queries"
import { dutyLedger, spreadOf } from "@/lib/day/duty/rules/fairness"
import { hoursWords } from "@/lib/day/duty/rules/paper-words"
import type { RosterLine } from "@/lib/day/duty/rules/slots"
import type { Shift } from "@/lib/day/duty/schema"
import { BURDENS, DUTY_ROLES } from "@/lib/day/duty/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { dayLabel } from "@/lib/kernel/zoned"

type Props = { pageData: DutyPageData }

/** The roster of some shifts. `linkOf`: where a shift is opened. */
export function RosterTable({
  pageData: { event, nameOf, me, now },
  lines,
  linkOf,
}: Props & { lines: readonly RosterLine[]; linkOf?: (shift: Shift) => string }) {
  const t = useTranslations("duty")
  const locale = useLocale()
  const cell = (shift: Shift | undefined): ReactNode => {
    const name = nameOf(shift?.holderId) || (
      <Badge mark tone="seal">
        {t("nobody")}
      </Badge>
    )
    if (!shift || !linkOf) return name
    return (
      <>
        <Link
          href={linkOf(shift)}
          className={classNames("inline-block min-h-6 text-blue", shift.holderId === me && "font-bold")}
        >
          {name}
        </Link>{" "}
        {shift.takenAt ? <Badge tone="pine">{t("taken")}</Badge> : null}
      </>
    )
  }
  const rows = lines.map((line) => {
    const day = line.shifts.find((shift) => shift?.from === line.from)?.day ?? "workday"
    const date = (
      <>
        {dayLabel(fromMinutes(line.from), event.zone, locale)}{" "}
        {day === "workday" ? null : <Badge>{t(`burdens.${day}`)}</Badge>}
      </>
    )
    return {
      key: `${line.from}`,
      cells: [
        date,
        hoursWords(line, { zone: event.zone, t, locale }),
        ...line.shifts.map((shift, role) => (!shift && (line.to <= now || !line.vacant[role]) ? "—" : cell(shift))),
      ],
    }
  })
  return (
    <List
      fixed
      label={t("paper")}
      empty={t("noRoster")}
      columns={[t("day"), t("hours"), ...DUTY_ROLES.map((role) => t(`roles.${role}`))]}
      rows={rows}
    />
  )
}

/** Who has how many shifts of each kind, and whether that is as even as whole shifts can be. */
export function Ledgers({ pageData: { facts, nameOf } }: Props) {
  const t = useTranslations("duty")
  const locale = useLocale()
  return DUTY_ROLES.map((role) => {
    const ledger = dutyLedger(facts, role)
    if (ledger.size === 0) return null
    const spread = spreadOf([...ledger.values()])
    const uneven = BURDENS.filter((burden) => spread[burden] > 1).map(
      (burden) => `${t(`burdens.${burden}`)} ${spread[burden]}`,
    )
    const title = t("ledger", { role: t(`roles.${role}`) })
    return (
      <Panel
        key={role}
        title={title}
        aside={uneven.length > 0 ? `▲ ${t("uneven", { list: listed(uneven, locale) })}` : `✓ ${t("even")}`}
      >
        <List
          label={title}
          columns={[t("person"), ...BURDENS.map((burden) => t(`burdens.${burden}`))]}
          rows={[...ledger].map(([id, counts]) => ({
            key: id,
            cells: [nameOf(id), ...BURDENS.map((burden) => counts[burden])],
          }))}
        />
        <p className="m-0 px-4 py-2 text-[13px] text-ink-2">{t("ledgerNote")}</p>
      </Panel>
    )
  })
}
