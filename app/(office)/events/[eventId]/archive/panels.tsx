import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { ArchivePageData } from "@/lib/workflows/archive/queries/page-data"
import { remarkOf } from "@/lib/workflows/archive/rules/catalogue"
import { archiveNumber } from "@/lib/workflows/archive/rules/numbers"

const ROW = "flex items-center justify-between gap-3 border-line-2 border-b px-4 py-2 last:border-b-0"

export async function MissingPanel({ missing, missingCount: count, made }: ArchivePageData) {
  const t = await getTranslations("archive")
  const unmade = made?.unmade ?? []
  if (count === 0) return null
  return (
    <Panel title={t("missing")} aside={t("missingAside", { count })}>
      <ul className="m-0 list-none p-0">
        {missing.map(({ sentence, href }) => (
          <li key={`${href} ${sentence}`} className={ROW}>
            {sentence}
            <LinkButton size="sm" href={href} aria-label={`${t("settle")} · ${sentence}`}>
              {t("settle")}
            </LinkButton>
          </li>
        ))}
        {[...new Set(unmade)].map((title) => (
          <li key={title} className={ROW}>
            {t("gaps.unmade", { title })}
          </li>
        ))}
      </ul>
    </Panel>
  )
}

export async function PendingPanel({ pending }: ArchivePageData) {
  const t = await getTranslations("archive")
  if (pending.length === 0) return null
  return (
    <Panel title={t("pending")} aside={t("count", { count: pending.length })}>
      <List
        label={t("pending")}
        columns={[t("columns.title"), t("columns.period")]}
        rows={pending.map(({ key, title, period }) => ({ key, cells: [title, t(`periods.${period}`)] }))}
      />
    </Panel>
  )
}

export async function CataloguePanel({
  pageData: { event, items, rules },
  locale,
}: {
  pageData: ArchivePageData
  locale: Locale
}) {
  const t = await getTranslations("archive")
  const address = `/api/events/${event.id}/documents/archive?what=`
  const words = { t: wordsFor(locale, "archive"), locale }
  const rows = items.map((item) => ({
    key: item.id,
    cells: [
      <div key="title">
        {item.form === "listed" ? (
          item.title
        ) : (
          <a href={`${address}${item.id}`} target="_blank" rel="noopener" className="text-blue underline">
            {item.title}
          </a>
        )}
        <span className="block text-ink-2 text-sm">
          {[item.number, item.secrecy, remarkOf(item, words)].filter(Boolean).join(" · ")}
        </span>
      </div>,
      <span key="number" className="whitespace-nowrap">
        {archiveNumber(rules, item)}
      </span>,
      t(`periods.${item.period}`),
      <span key="day" className="whitespace-nowrap">
        {item.day}
      </span>,
      item.pages || "",
    ],
  }))
  const actions = (
    <FileLink size="sm" href={`${address}catalogue`}>
      {t("printCatalogue")}
    </FileLink>
  )
  const columns = (["title", "archiveNumber", "period", "day", "pages"] as const).map((key) => t(`columns.${key}`))
  return (
    <Panel title={t("catalogue")} actions={actions}>
      <List
        alwaysTools
        exportTo={`${address}catalogue&format=xlsx`}
        label={t("catalogue")}
        columns={columns}
        rows={rows}
        empty={t("empty")}
      />
    </Panel>
  )
}
