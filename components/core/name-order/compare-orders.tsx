"use client"

import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"

/** `elsewhere`: the position in the other order. Positions start at 1. */
type Row = { id: string; listedName: string; place: number; elsewhere: number }

/** Two orders of the same people side by side. People whose position differs are marked with both numbers. */
export function CompareOrders({
  now,
  other,
  moved,
  rules,
}: {
  now: readonly Row[]
  other: readonly Row[]
  moved: ReadonlySet<string>
  rules: readonly [now: string, other: string]
}) {
  const t = useTranslations("names.page")
  const columns = [
    { title: t("now", { rule: rules[0] }), list: now },
    { title: t("other", { rule: rules[1] }), list: other },
  ]
  return (
    <>
      <p className="m-0 border-line-2 border-b px-4 py-2.5" role="status">
        {moved.size > 0 ? t("moves", { count: moved.size }) : t("noMoves")}
      </p>
      <div className="grid grid-cols-2 divide-x divide-line">
        {columns.map(({ title, list }) => {
          return (
            <section key={title} aria-label={title} className="min-w-0">
              <h3 className="m-0 border-line border-b bg-paper-2 px-3 py-1.5 font-medium text-[14px] text-ink-2">
                {title}
              </h3>
              <ol className="m-0 list-none p-0 text-[14px]">
                {list.map((person) => (
                  <li
                    key={person.id}
                    className={classNames(
                      "flex items-baseline gap-2 border-line-2 border-b px-3 py-1",
                      moved.has(person.id) && "bg-amber-soft",
                    )}
                  >
                    <span className="w-8 text-right text-ink-2 tabular-nums">{person.place}</span>
                    <span className={classNames("min-w-0 flex-1", moved.has(person.id) && "font-semibold")}>
                      {person.listedName}
                    </span>
                    {moved.has(person.id) ? (
                      <span className="text-[13px] text-amber tabular-nums">
                        <span className="sr-only">{t("moved")} </span>→ {person.elsewhere}
                      </span>
                    ) : null}
                  </li>
                ))}
              </ol>
            </section>
          )
        })}
      </div>
    </>
  )
}
