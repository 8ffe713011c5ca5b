import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { paperSheet } from "@/lib/kernel/paper-size"
import type { PaperSize } from "@/lib/session/documents/schema"
import type { SheetFit } from "@/lib/session/documents/schema/dinner"

type Props = {
  kind: "floor-plan" | "poster"
  /** The smallest paper first. */
  fits: readonly SheetFit[]
  size: string | undefined
  onChoose: (size: PaperSize) => void
}

/** Says how large the names are on the chosen paper, and offers the smallest sheet on which they all can be read. */
export function SheetAdvice({ kind, fits, size, onChoose }: Props): ReactNode {
  const t = useTranslations("documents")
  const fit = fits.find((candidate) => candidate.size === size)
  if (!fit) return null
  const isGood = ({ readable, sheets }: SheetFit): boolean => (kind === "poster" ? sheets === 1 : readable)
  const better = isGood(fit) ? undefined : fits.find(isGood)
  return (
    <p aria-live="polite" className="mt-1.5 mb-0 text-sm tabular-nums">
      {t("dinner.fit", { sheets: fit.sheets, points: fit.points })}
      {fit.readable ? null : <span className="text-amber"> ▲ {t("dinner.tooSmall")}</span>}
      {better ? (
        <button
          type="button"
          className="ml-1.5 border-0 bg-transparent p-0 text-blue underline"
          onClick={() => onChoose(better.size)}
        >
          {t("advice.take", { size: paperSheet(better.size).name, sheets: 1, points: better.points })}
        </button>
      ) : null}
      {kind === "floor-plan" && fit.sheets > 1 ? <span className="text-amber"> ▲ {t("dinner.crowded")}</span> : null}
    </p>
  )
}
