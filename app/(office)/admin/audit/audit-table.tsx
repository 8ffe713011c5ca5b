import { getLocale, getTranslations } from "next-intl/server"
import { Scroller } from "@/components/ui/scroller"
import { auditWords } from "@/lib/core/audit/queries/words"
import type { AuditLine } from "@/lib/core/audit/schema"
import { colonOf } from "@/lib/kernel/listed"
import { DEFAULT_ZONE, dayOf, timeOf } from "@/lib/kernel/zoned"

export async function AuditTable({ lines }: { lines: readonly AuditLine[] }) {
  const t = await getTranslations("audit")
  const locale = await getLocale()
  const words = auditWords(locale)
  return (
    <Scroller label={t("title")}>
      <table className="sheet-table">
        <thead>
          <tr>
            <th scope="col">{t("column.at")}</th>
            <th scope="col" className="hidden md:table-cell">
              {t("column.who")}
            </th>
            <th scope="col">{t("column.what")}</th>
            <th scope="col" className="hidden md:table-cell">
              {t("column.subject")}
            </th>
            <th scope="col">{t("column.change")}</th>
          </tr>
        </thead>
        <tbody>
          {lines.map((line) => (
            <tr key={line.id}>
              <td>
                <time dateTime={line.at}>
                  <span className="whitespace-nowrap">{dayOf(new Date(line.at), DEFAULT_ZONE)}</span>{" "}
                  <span className="whitespace-nowrap">{timeOf(new Date(line.at), DEFAULT_ZONE)}</span>
                </time>
                <span className="block text-ink-2 md:hidden">{words.actor(line.actorName)}</span>
              </td>
              <td className="hidden whitespace-nowrap md:table-cell">
                {words.actor(line.actorName)}
                {line.address ? <span className="block text-[13px] text-ink-2">{line.address}</span> : null}
              </td>
              <td>
                {words.action(line.action)}
                <span className="block text-ink-2 md:hidden">{line.subjectTitle}</span>
              </td>
              <td className="hidden md:table-cell" style={{ minWidth: 140 }}>
                {line.subjectTitle}
                {line.eventTitle && line.eventTitle !== line.subjectTitle ? (
                  <span className="block text-[13px] text-ink-2">{line.eventTitle}</span>
                ) : null}
              </td>
              <td style={{ minWidth: 130 }}>
                <ul className="m-0 list-none p-0">
                  {words.changes(line.differences).map((change) => (
                    <li key={change.field} style={{ overflowWrap: "anywhere" }}>
                      <span className="text-ink-2">{change.field + colonOf(locale)}</span>
                      {change.before ? <del className="text-ink-2">{change.before}</del> : null}
                      {change.before ? <span className="px-1">→</span> : null}
                      {change.after ? <ins className="no-underline">{change.after}</ins> : t("nothing")}
                    </li>
                  ))}
                </ul>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Scroller>
  )
}
