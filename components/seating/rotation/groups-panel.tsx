"use client"

import { useTranslations } from "next-intl"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { RotationGroup } from "@/lib/seating/queries/rotation"

const BAR = 72

/** The distance of every delegation from the middle of the hall by session, and with rotation. */
export function GroupsPanel({
  groups,
  sessions,
  present,
}: {
  groups: readonly RotationGroup[]
  sessions: readonly number[]
  present: number
}) {
  const t = useTranslations("rotation.groups")
  const furthest = Math.max(
    1,
    ...groups.flatMap(({ distances, rotated }) => [...distances.values(), ...(rotated === null ? [] : [rotated])]),
  )
  const distance = (value: number | null | undefined) =>
    value === null || value === undefined ? (
      <span className="text-ink-2">—</span>
    ) : (
      <span className="flex items-center gap-2">
        <span className="w-9 text-right tabular-nums" title={t("distance", { seats: value })}>
          {value.toFixed(1)}
        </span>
        <span
          aria-hidden="true"
          className="block h-2 bg-ink-2"
          style={{ width: Math.max(2, (value / furthest) * BAR), opacity: 0.55 }}
        />
      </span>
    )
  return (
    <Panel title={t("title")} aside={t("aside")}>
      <List
        label={t("title")}
        columns={[
          t("group"),
          t("members"),
          ...sessions.map((session) => ({
            title: `${t("session", { session })}${session === present ? ` · ${t("thisSession")}` : ""}`,
            named: true,
          })),
          { title: t("rotated"), named: true },
        ]}
        rows={groups.map(({ id, name, members, distances, rotated }) => {
          const figures = [...sessions.map((session) => distances.get(session)), rotated ?? undefined]
          return { key: id, cells: [name, members, ...figures.map(distance)], values: [name, members, ...figures] }
        })}
      />
    </Panel>
  )
}
