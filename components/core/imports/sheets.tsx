"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { CheckField, inputClass } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { KEYS, type PreviewSheet, READ, SKIP } from "@/lib/core/imports/schema/preview"
import type { Answering } from "./use-importer"

/** Which sheets are read, and where their headings begin. */
export function Sheets({ sheets, answering }: { sheets: readonly PreviewSheet[]; answering: Answering }): ReactNode {
  const t = useTranslations("import.sheet")
  const { answer, busy } = answering
  if (sheets.length === 0) return null
  return (
    <Panel title={t("name")}>
      {sheets.map(({ index, name, read, header, firstRows }) => (
        <fieldset
          key={index}
          aria-label={name}
          className="m-0 flex min-w-0 flex-wrap items-center gap-x-5 gap-y-2 border-0 border-line-2 border-b px-4 py-2 last:border-b-0"
        >
          <CheckField
            label={name}
            checked={read}
            disabled={busy}
            onChange={() => answer(KEYS.sheet(index), read ? SKIP : READ)}
          />
          {read ? (
            <label className="inline-flex min-w-0 items-center gap-2 whitespace-nowrap text-[14px] text-ink-2">
              {t("header")}
              <select
                className={`${inputClass} !w-56`}
                value={header}
                disabled={busy}
                onChange={({ target }) => answer(KEYS.header(index), target.value)}
              >
                <option value={0}>{t("headerNone")}</option>
                {firstRows.map((text, at) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: rows of a sheet are known by their place
                  <option key={at} value={at + 1}>
                    {t("headerRow", { row: at + 1, text })}
                  </option>
                ))}
              </select>
            </label>
          ) : null}
        </fieldset>
      ))}
    </Panel>
  )
}
