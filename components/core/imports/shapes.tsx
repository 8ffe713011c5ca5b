"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Button } from "@/components/ui/button"
import { KEYS, type PreviewSheet, SHEET_SHAPES } from "@/lib/core/imports/schema/preview"
import { PRESSED } from "./questions"
import type { Answering } from "./use-importer"

/** A switch between list and grid for each sheet that could be either. */
export function Shapes({ sheets, answering }: { sheets: readonly PreviewSheet[]; answering: Answering }): ReactNode {
  const t = useTranslations("importer")
  return sheets
    .filter(({ shape }) => shape)
    .map(({ index, name, shape }) => (
      <fieldset
        key={index}
        aria-label={t("readAs", { sheet: name })}
        className="m-0 flex min-w-0 flex-wrap items-center gap-2 border-0 p-0"
      >
        <span className="break-words text-ink-2">{t("readAs", { sheet: name })}</span>
        {SHEET_SHAPES.map((option) => (
          <Button
            key={option}
            size="sm"
            disabled={answering.busy}
            aria-pressed={option === shape}
            className={option === shape ? PRESSED : undefined}
            onClick={() => answering.answer(KEYS.shape(index), option)}
          >
            {t(`options.${option}`)}
          </Button>
        ))}
      </fieldset>
    ))
}
