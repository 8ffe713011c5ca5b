"use client"

import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Scroller } from "@/components/ui/scroller"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import type { CellLight, Counted } from "@/lib/workflows/readiness/rules/board"
import { CELL_LIGHTS, LIGHT_SIGNS } from "@/lib/workflows/readiness/rules/board-words"

type Cell = readonly [light: CellLight, count: number, owner: string, counted: Counted]
type Props = { rows: readonly { id: string; title: string; time: string; cells: readonly Cell[] }[]; chosen: string }

const LOOKS: Readonly<Record<CellLight, string>> = {
  red: "bg-seal-soft font-bold text-seal",
  amber: "font-semibold text-amber",
  pending: "text-blue",
  waived: "text-blue",
  green: "text-pine",
  none: "text-ink-2",
}
const STEPS: Partial<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowUp: -WORK_AREAS.length,
  ArrowDown: WORK_AREAS.length,
}

/** The board is one tab stop; the arrows move inside it. */
function moveFocus(event: React.KeyboardEvent<HTMLAnchorElement>): void {
  const step = STEPS[event.key]
  if (!step) return
  event.preventDefault()
  const cells = [...(event.currentTarget.closest("table")?.querySelectorAll("a") ?? [])]
  cells[cells.indexOf(event.currentTarget) + step]?.focus()
}

/** Meetings × areas, with a light and a name in each cell. `chosen`: "row area". */
export function ReadinessMatrix({ rows, chosen }: Props) {
  const t = useTranslations("readiness")
  const areas = useTranslations("tasks.areas")
  // Where the details stand below the board, they have to be brought into view.
  const reveal = () => innerWidth < 1280 && document.getElementById("details")?.scrollIntoView()
  return (
    <div className="min-w-0 rounded-lg border border-line bg-white">
      <Scroller label={t("title")} className="max-h-[70vh] rounded-t-lg">
        <table className="w-full min-w-[760px] table-fixed border-collapse text-center text-[13px] leading-tight">
          <thead className="sticky top-0 z-10 bg-paper-2">
            <tr>
              <th scope="col" className="sticky left-0 w-36 bg-paper-2 px-2 py-2 text-left">
                {t("meeting")}
              </th>
              {WORK_AREAS.map((area) => (
                <th key={area} scope="col">
                  {areas(area)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ id, title, time, cells }) => (
              <tr key={id} className="border-line-2 border-t">
                <th scope="row" className="sticky left-0 bg-white px-2 py-1 text-left font-semibold">
                  {title}
                  <span className="block font-normal text-[12px] text-ink-2">{time}</span>
                </th>
                {WORK_AREAS.map((area, at) => {
                  const [light = "none", count, owner, counted = "findings"] = cells[at] ?? []
                  const isChosen = chosen === `${id} ${area}`
                  const wrong = light === "red" || light === "amber"
                  return (
                    <td key={area} className={classNames("border-line-2 border-l p-0", LOOKS[light])}>
                      <Link
                        href={`?row=${id}&area=${area}`}
                        scroll={false}
                        tabIndex={isChosen ? 0 : -1}
                        aria-current={isChosen}
                        onKeyDown={moveFocus}
                        onClick={reveal}
                        className={classNames(
                          "relative block min-h-12 rounded-sm border-2 py-1",
                          isChosen ? "border-ink" : "border-transparent",
                        )}
                      >
                        <span className="sr-only">
                          {areas(area)} {t(`lights.${light}`)}{" "}
                        </span>
                        <span className="block text-[15px]">
                          <span aria-hidden="true">{LIGHT_SIGNS[light]}</span> {count || ""}
                          {count ? <span className="text-[12px]"> {t(`counted.${counted}`, { count })}</span> : null}
                        </span>
                        <span className={classNames("block truncate text-[12px]", !wrong && "text-ink-2")}>
                          {light === "none" ? "" : owner || (wrong ? t("nobody") : "")}
                        </span>
                      </Link>
                    </td>
                  )
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
      <p className="m-0 flex flex-wrap gap-x-4 border-line border-t px-3 py-1.5 text-[13px] text-ink-2">
        {CELL_LIGHTS.map((light) => (
          <span key={light}>
            <span className={LOOKS[light]}>{LIGHT_SIGNS[light]}</span> {t(`lights.${light}`)}
          </span>
        ))}
      </p>
    </div>
  )
}
