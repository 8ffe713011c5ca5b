"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { Doubles } from "@/lib/core/directory/queries/doubles"
import type { UnitLine } from "@/lib/core/directory/queries/units"
import type { ComparedPerson } from "@/lib/core/directory/rules/doubles"
import { NameLink, unitAddress } from "../_components/frame"
import { mergeAction, mergeUnitsAction, tellPersonsApartAction, tellUnitsApartAction } from "../actions"

const SIDE = "flex flex-wrap items-center gap-x-2 gap-y-1"
const detailsOf = ({ unit, post, phone }: ComparedPerson): string => [unit, post, phone].filter(Boolean).join(" ")
const titleOf = (person: ComparedPerson): string => `${person.name} ${detailsOf(person)}`.trim()

export function PersonPairs({ pairs, mayMerge }: { pairs: Doubles["people"]; mayMerge: boolean }) {
  const t = useTranslations("directory")
  const side = (kept: ComparedPerson, gone: ComparedPerson) => (
    <div key={kept.id} className={SIDE}>
      <NameLink href={`/directory/people/${kept.id}`}>{kept.name}</NameLink>
      <span>{detailsOf(kept)}</span>
      {mayMerge ? (
        <FormDialog
          size="sm"
          label={t("doubles.keep")}
          about={titleOf(kept)}
          lead={t("merge.lead", { name: kept.name })}
          submit={t("merge.do")}
          done={t("merge.done")}
          action={mergeAction}
          fixed={{ keptId: kept.id, goneIds: [gone.id] }}
        />
      ) : null}
    </div>
  )
  const rows = pairs.map(({ first, second, reason }) => ({
    key: `${first.id} ${second.id}`,
    cells: [
      side(first, second),
      side(second, first),
      t(`doubles.reasons.${reason}`),
      <ActionButton
        key="apart"
        size="sm"
        label={t("doubles.twoPeople")}
        about={`${titleOf(first)} / ${titleOf(second)}`}
        done={t("doubles.toldApart")}
        action={tellPersonsApartAction}
        input={{ firstId: first.id, secondId: second.id }}
      />,
    ],
  }))
  const columns = [t("doubles.first"), t("doubles.second"), t("doubles.reason"), { title: t("actions"), actions: true }]
  return (
    <Panel title={t("doubles.people")}>
      <List label={t("doubles.people")} columns={columns} rows={rows} empty={t("doubles.noPeople")} />
    </Panel>
  )
}

export function UnitPairs({ pairs, mayMerge }: { pairs: Doubles["units"]; mayMerge: boolean }) {
  const t = useTranslations("directory")
  const router = useRouter()
  const side = (kept: UnitLine, gone: UnitLine) => (
    <div key={kept.name} className={SIDE}>
      <NameLink href={unitAddress(kept.name)}>{kept.name}</NameLink>
      <span>{t("doubles.headcount", { count: kept.people })}</span>
      {mayMerge ? (
        <FormDialog
          size="sm"
          label={t("doubles.keep")}
          about={kept.name}
          lead={t("unit.mergeLead", { gone: gone.name })}
          submit={t("merge.do")}
          done={t("merge.done")}
          action={mergeUnitsAction}
          fixed={{ kept: kept.name, gone: gone.name }}
          onDone={() => router.refresh()}
        />
      ) : null}
    </div>
  )
  const rows = pairs.map(([first, second]) => ({
    key: `${first.name}\n${second.name}`,
    cells: [
      side(first, second),
      side(second, first),
      <ActionButton
        key="apart"
        size="sm"
        label={t("doubles.twoUnits")}
        about={`${first.name} / ${second.name}`}
        done={t("doubles.toldApart")}
        action={tellUnitsApartAction}
        input={{ first: first.name, second: second.name }}
      />,
    ],
  }))
  const columns = [t("doubles.first"), t("doubles.second"), { title: t("actions"), actions: true }]
  return (
    <Panel title={t("doubles.units")}>
      <List label={t("doubles.units")} columns={columns} rows={rows} empty={t("doubles.noUnits")} />
    </Panel>
  )
}
