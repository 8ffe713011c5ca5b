"use client"

import { usePathname, useRouter, useSearchParams } from "next/navigation"
import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { SelectField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { RotationGroup, RotationPerson } from "@/lib/seating/queries/rotation"
import { DepthChart } from "./depth-chart"

/**
 * The rows of each deputy over the term, as drawing and text, for one delegation or for those who often sat at the
 * back.
 */
export function PeoplePanel({
  people,
  more,
  groups,
  shown,
  sessions,
  present,
}: {
  people: readonly RotationPerson[]
  /** There are more people than shown. */
  more: boolean
  groups: readonly Pick<RotationGroup, "id" | "name">[]
  shown: string
  sessions: number
  present: number
}) {
  const t = useTranslations("rotation.people")
  const router = useRouter()
  const path = usePathname()
  const query = useSearchParams()
  const rowsOf = (person: RotationPerson) =>
    person.seats.map(({ session, row, rows }) => t("row", { session, row, rows })).join(" · ")
  return (
    <Panel
      title={t("title")}
      aside={t("legend")}
      actions={
        <SelectField
          label={t("show")}
          hideLabel
          value={shown}
          onChange={(event) => {
            const next = new URLSearchParams(query.toString())
            next.set("show", event.target.value)
            router.replace(`${path}?${next.toString()}`, { scroll: false })
          }}
        >
          <option value="flagged">{t("flagged")}</option>
          {groups.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
          <option value="all">{t("all")}</option>
        </SelectField>
      }
    >
      <List
        label={t("title")}
        empty={t("none")}
        columns={[t("name"), { title: t("chart"), actions: true }, t("rows"), { title: t("average"), named: true }]}
        rows={people.map((person) => ({
          key: person.personId,
          values: [undefined, undefined, undefined, person.depth],
          cells: [
            person.listedName,
            <DepthChart key="chart" seats={person.seats} sessions={sessions} present={present} />,
            <div key="rows" className="min-w-40 tabular-nums">
              {rowsOf(person)}
              {person.hereNow ? null : <span className="ml-2 text-ink-2">{t("onStage")}</span>}
              {person.againAtBack.length > 0 ? (
                <Badge tone="seal" mark className="ml-2">
                  {t("again")}
                </Badge>
              ) : null}
            </div>,
            <span key="average" title={t("averageHint")}>
              {t("averageValue", { value: Math.round(person.depth * 100) })}
            </span>,
          ],
        }))}
      />
      {more ? <p className="m-0 px-4 py-2.5 text-ink-2">{t("tooMany", { shown: people.length })}</p> : null}
    </Panel>
  )
}
