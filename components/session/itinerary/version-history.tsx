import { getLocale, getTranslations } from "next-intl/server"
import { Badge, type Tone } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { EmptyState, Panel } from "@/components/ui/panel"
import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import type { VersionHead } from "@/lib/session/itineraries/queries/versions"
import type { VersionStatus } from "@/lib/session/itineraries/rules/flow"

const TONES: Record<VersionStatus, Tone> = {
  PROPOSED: "amber",
  CHECKED: "blue",
  PUBLISHED: "pine",
  WITHDRAWN: "neutral",
  RETURNED: "seal",
}

type Props = { eventId: string; zone: string; assembly: Assembly; history: readonly VersionHead[] }

/** The history of versions: who proposed, checked and published them. Any two published versions can be compared. */
export async function VersionHistory({ eventId, zone, assembly, history }: Props) {
  const t = await getTranslations("publishing")
  const locale = (await getLocale()) as Locale
  if (history.length === 0)
    return (
      <Panel title={t("history")}>
        <EmptyState title={t("historyNone")} />
      </Panel>
    )
  const when = (at: Date | null): string => (at ? momentLabel(at, zone, locale) : "")
  const who = (name: string | null, at: Date | null) => (
    <>
      {name} <span className="whitespace-nowrap text-ink-2">{when(at)}</span>
    </>
  )
  const isDirect =
    !traitsOf(assembly).hasSecretariat &&
    history.every(({ status, checkerName }) => status === "PUBLISHED" && checkerName === null)
  const columns = [
    t("columns.version"),
    t("columns.status"),
    ...(isDirect ? [t("columns.publisher")] : [t("columns.author"), t("columns.checker")]),
    t("columns.published"),
    { title: t("columns.note"), className: "break-words" },
    { title: t("columns.compare"), actions: true },
  ]
  const rows = history.map(({ id, number, status, ...version }) => ({
    key: id,
    values: [
      number ?? undefined,
      undefined,
      undefined,
      ...(isDirect ? [] : [undefined]),
      version.publishedAt?.getTime(),
    ],
    cells: [
      <span key="number" className="whitespace-nowrap font-medium">
        {number === null ? "—" : t("numbered", { number })}
      </span>,
      <Badge key="status" tone={TONES[status]} mark>
        {t(`status.${status}`)}
      </Badge>,
      who(version.authorName, version.proposedAt),
      ...(isDirect
        ? []
        : [
            status === "PUBLISHED" && version.checkerName === null
              ? t("unchecked")
              : who(version.checkerName, version.checkedAt),
          ]),
      when(version.publishedAt),
      version.returnReason ?? version.note,
      number !== null && number > 1 ? (
        <Link
          key="compare"
          href={`/events/${eventId}/publish?from=${number - 1}&to=${number}`}
          className="whitespace-nowrap text-blue"
        >
          {t("withPrevious")}
        </Link>
      ) : null,
    ],
  }))
  return (
    <Panel
      title={t("history")}
      aside={isDirect ? t("noReviews") : undefined}
      actions={<CompareForm history={history} />}
    >
      <List label={t("history")} columns={columns} rows={rows} />
    </Panel>
  )
}

async function CompareForm({ history }: { history: readonly VersionHead[] }) {
  const t = await getTranslations("publishing")
  const numbers = history.flatMap((version) => version.number ?? []).sort((a, b) => b - a)
  if (numbers.length < 2) return null
  const options = numbers.map((number) => (
    <option key={number} value={number}>
      {t("numbered", { number })}
    </option>
  ))
  return (
    <form method="get" className="flex flex-wrap items-center gap-2">
      <SelectField name="from" label={t("from")} hideLabel defaultValue={numbers[1]} aria-label={t("from")}>
        {options}
      </SelectField>
      <span aria-hidden="true">→</span>
      <SelectField name="to" label={t("to")} hideLabel defaultValue={numbers[0]} aria-label={t("to")}>
        {options}
      </SelectField>
      <Button type="submit" size="sm">
        {t("compare")}
      </Button>
    </form>
  )
}
