import { useTranslations } from "next-intl"
import { Scroller } from "@/components/ui/scroller"
import type { Named } from "@/lib/core/contracts/change"
import type { RowStrip } from "@/lib/workflows/late-change/schema/lines"

const cell = "flex h-7 min-w-12 items-center justify-center rounded-sm border px-1 text-[13px] whitespace-nowrap"

/** A rostrum row before and after. Who moves is marked by colour and by bold type. */
export function StripView({ strip, label }: { strip: RowStrip; label: string }) {
  const t = useTranslations("lateChange")
  const was = new Map(strip.before.flatMap((person, place) => (person ? [[person.id, place]] : [])))
  const is = new Map(strip.after.flatMap((person, place) => (person ? [[person.id, place]] : [])))
  const before = (person: Named | null, place: number): string =>
    !person
      ? "border-dashed border-line text-ink-2"
      : is.has(person.id)
        ? is.get(person.id) === place
          ? "border-line-2"
          : "border-line"
        : "border-dashed border-seal bg-seal-soft text-seal"
  const after = (person: Named | null, place: number): string =>
    !person
      ? "border-dashed border-line text-ink-2"
      : was.get(person.id) === place
        ? "border-line-2"
        : "border-pine bg-pine-soft font-semibold text-pine"
  const line = (title: string, people: readonly (Named | null)[], tone: typeof before) => (
    <tr>
      <th scope="row" className="pr-2 text-left font-normal text-[13px] text-ink-2">
        {title}
      </th>
      {people.map((person, place) => (
        <td key={strip.labels[place]} className="p-0.5">
          <span className={`${cell} ${tone(person, place)}`}>{person?.name ?? t("empty")}</span>
        </td>
      ))}
    </tr>
  )
  return (
    <Scroller label={label} className="mt-2 rounded-md bg-paper-2 px-3 py-2">
      <table className="border-collapse">
        <thead>
          <tr>
            <td />
            {strip.labels.map((label) => (
              <th key={label} scope="col" className="p-0.5 text-center font-normal text-[12px] text-ink-2 tabular-nums">
                {label}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {line(t("before"), strip.before, before)}
          {line(t("after"), strip.after, after)}
        </tbody>
      </table>
    </Scroller>
  )
}
