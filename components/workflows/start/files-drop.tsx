"use client"

import { useTranslations } from "next-intl"
import { type DragEvent, useId, useState } from "react"
import { PasteButton } from "@/components/core/imports/paste-button"
import { buttonClass } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { Callout } from "@/components/ui/panel"
import { useChosenFiles } from "@/components/ui/use-chosen-files"
import { useList } from "@/components/ui/use-list"
import { MOST_FILES } from "@/lib/workflows/start/schema"
import { FileLine } from "./file-line"
import type { DroppedFiles } from "./use-dropped-files"

type Props = {
  dropped: DroppedFiles
  /** Choosing files is the next thing to do. */
  first: boolean
  /** The lists go into the office's directory, and not into an event. */
  forOffice?: boolean
}

/** Takes several files at once, and lists what each of them holds. */
export function FilesDrop({ dropped, first, forOffice = false }: Props) {
  const t = useTranslations("start.files")
  const list = useList()
  const id = useId()
  const [over, setOver] = useState(false)
  const { files, reading, notTaken } = dropped
  const busy = reading !== null
  const chosen = useChosenFiles((own) => void dropped.add(own))
  const drop = (event: DragEvent): void => {
    event.preventDefault()
    setOver(false)
    if (!busy) void dropped.add(Array.from(event.dataTransfer.files))
  }
  return (
    <div className="flex flex-col gap-3">
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the input inside does the same by keyboard */}
      <div
        onDragOver={(event) => {
          event.preventDefault()
          setOver(true)
        }}
        onDragLeave={() => setOver(false)}
        onDrop={drop}
        className={classNames(
          "relative flex flex-wrap items-center gap-x-4 gap-y-2 rounded-lg border border-dashed px-4",
          first && files.length === 0 && !forOffice ? "py-12" : "py-3",
          over ? "border-seal bg-seal-soft" : "border-ink-3 bg-paper-2",
        )}
      >
        <input
          {...chosen}
          id={id}
          type="file"
          multiple
          disabled={busy}
          aria-describedby={`${id}-hint`}
          className="peer sr-only"
        />
        <label
          htmlFor={id}
          className={buttonClass(
            first && files.length === 0 ? "primary" : "plain",
            "md",
            "peer-focus-visible:outline-2 peer-focus-visible:outline-blue peer-focus-visible:outline-offset-2",
          )}
        >
          {t(first && files.length === 0 ? "choose" : "more")}
        </label>
        <PasteButton busy={busy} onFile={(file) => void dropped.add([file])} />
        <span id={`${id}-hint`} role="status" className="min-w-0 break-words text-ink-2 text-sm">
          {reading === null ? t(forOffice ? "hintOfOffice" : "hint") : t("reading", { name: reading })}
        </span>
      </div>
      {notTaken.length > 0 ? (
        <Callout tone="amber" title={t("tooMany", { most: MOST_FILES, names: list([...notTaken]) })} />
      ) : null}
      {files.length > 0 ? (
        <ul className="m-0 list-none p-0" aria-label={t("list")}>
          {files.map((line) => (
            <FileLine key={`${line.file.name} ${line.file.size}`} line={line} dropped={dropped} forOffice={forOffice} />
          ))}
        </ul>
      ) : null}
    </div>
  )
}
