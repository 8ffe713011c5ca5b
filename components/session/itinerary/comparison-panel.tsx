import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { EmptyState, Panel } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { changeParts } from "@/lib/session/itineraries/rules/change-words"
import type { Comparison } from "@/lib/workflows/publishing/queries/page-data"
import { ChangeList } from "./change-list"

/** The differences between two versions, or between the current version and the next one. */
export async function ComparisonPanel({
  comparison,
  zone,
  actions,
}: {
  comparison: Comparison
  zone: string
  actions?: ReactNode
}) {
  const [t, words, locale] = await Promise.all([getTranslations("publishing"), getTranslations("changes"), getLocale()])
  const { from, to, people, listed } = comparison
  const title = from !== null && to !== null ? t("compareTitle", { from, to }) : t("changes")
  if (from === null)
    return (
      <Panel title={title} actions={actions}>
        <EmptyState title={t("changesFirst", { count: listed })} />
      </Panel>
    )
  const list = people.map(({ participationId: id, name, groupName, changes }) => ({
    id,
    name,
    groupName,
    lines: changes.map((change) => changeParts(change, words, zone, locale as Locale)),
  }))
  const changes = list.reduce((sum, person) => sum + person.lines.length, 0)
  const still = people.filter((person) => person.changes[0]?.code !== "person_removed").length
  const aside = list.length > 0 ? t("changesAside", { people: list.length, changes, rest: listed - still }) : null
  return (
    <Panel title={title} aside={aside} actions={actions}>
      {list.length === 0 ? <EmptyState title={t("changesNone")} /> : <ChangeList people={list} />}
    </Panel>
  )
}
