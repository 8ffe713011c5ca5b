import { useTranslations } from "next-intl"
import { useState } from "react"
import { classNames } from "@/components/ui/class-names"
import { CheckField } from "@/components/ui/field"
import { ThumbButton } from "@/components/ui/thumb-button"
import { boardingOf } from "@/lib/logistics/buses/rules/boarding"
import type { BoardingMark, LeaderView } from "@/lib/logistics/buses/schema"

type Props = {
  view: LeaderView
  riders: readonly string[]
  marks: Readonly<Record<string, BoardingMark>>
  onMark: (ids: string[], mark: BoardingMark) => void
}

const LINK = "inline-flex min-h-11 items-center whitespace-nowrap px-1.5 text-[15px] text-blue"

function RiderRow({ id, view, mark, onMark }: Pick<Props, "view" | "onMark"> & { id: string; mark: BoardingMark }) {
  const t = useTranslations("buses")
  const { name = "", group = "", phone = "" } = view.people[id] ?? {}
  return (
    <li
      className={classNames(
        "flex items-center gap-1 border-line-2 border-t px-3 first:border-t-0",
        mark === "aboard" && "bg-pine-soft",
      )}
    >
      <label className="flex min-h-14 min-w-0 flex-1 items-center gap-3">
        <input
          type="checkbox"
          className="h-6 w-6 shrink-0 accent-pine"
          checked={mark === "aboard"}
          onChange={({ target }) => onMark([id], target.checked ? "aboard" : "awaited")}
        />
        <span className="min-w-0 leading-snug">
          <span className="block break-words text-[17px]">{name}</span>
          <span className="block text-[13px] text-ink-2">{mark === "ownWay" ? t("ownWay") : group}</span>
        </span>
      </label>
      {mark === "aboard" ? null : (
        <button
          type="button"
          className={LINK}
          aria-label={`${t(mark === "ownWay" ? "phonePage.undo" : "phonePage.notRiding")} · ${name}`}
          onClick={() => onMark([id], mark === "ownWay" ? "awaited" : "ownWay")}
        >
          {t(mark === "ownWay" ? "phonePage.undo" : "phonePage.notRiding")}
        </button>
      )}
      {mark === "awaited" && phone !== "" ? (
        <a href={`tel:${phone}`} className={LINK} aria-label={`${t("phonePage.call")} · ${name}`}>
          {t("phonePage.call")}
        </a>
      ) : null}
    </li>
  )
}

/** The count of one ride, and its riders to tick. A row stays in its place when it is ticked, so that a second tap hits nobody else. */
export function RideCount({ view, riders, marks, onMark }: Props) {
  const t = useTranslations("buses")
  const [missed, setMissed] = useState<readonly string[] | null>(null)
  const [together, setTogether] = useState<string[]>([])
  const { aboard, awaited, ownWay, expected } = boardingOf(riders, marks)
  const shown = riders.filter((id) => !missed || missed.includes(id) || awaited.includes(id))
  const markAll = () => {
    onMark(awaited, "aboard")
    setTogether(awaited)
  }
  const takeBack = () => {
    onMark(together, "awaited")
    setTogether([])
  }
  return (
    <>
      <section role="status" className="sticky top-0 z-10 rounded-lg border border-line bg-white px-4 py-3 text-center">
        <p className="m-0 text-[15px] text-ink-2">
          {t("phonePage.count", { aboard: aboard.length, expected, ownWay: ownWay.length })}
        </p>
        <p
          className={classNames(
            "m-0 font-bold text-[38px] leading-tight",
            awaited.length > 0 ? "text-seal" : "text-pine",
          )}
        >
          {awaited.length > 0 ? t("phonePage.missing", { count: awaited.length }) : t("phonePage.complete")}
        </p>
        <div aria-hidden="true" className="mt-1 h-2 overflow-hidden rounded-full bg-paper-3">
          <div className="h-full bg-pine" style={{ width: `${(100 * aboard.length) / Math.max(1, expected)}%` }} />
        </div>
      </section>
      <CheckField
        label={t("phonePage.onlyMissing")}
        checked={missed !== null}
        onChange={({ target }) => setMissed(target.checked ? awaited : null)}
      />
      <ul
        aria-label={t("riders")}
        className="m-0 list-none overflow-hidden rounded-lg border border-line bg-white p-0 empty:hidden"
      >
        {shown.map((id) => (
          <RiderRow key={id} id={id} view={view} mark={marks[id] ?? "awaited"} onMark={onMark} />
        ))}
      </ul>
      <ThumbButton strong disabled={awaited.length === 0} onClick={markAll}>
        {t("phonePage.allAboard")}
      </ThumbButton>
      {together.length > 0 ? (
        <ThumbButton onClick={takeBack}>{t("phonePage.undoAll", { count: together.length })}</ThumbButton>
      ) : null}
    </>
  )
}
