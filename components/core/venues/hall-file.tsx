"use client"

import { useTranslations } from "next-intl"
import { useRef, useTransition } from "react"
import { PasteButton } from "@/components/core/imports/paste-button"
import { Button } from "@/components/ui/button"
import { Menu } from "@/components/ui/menu"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { saveFile } from "@/components/ui/save-file"
import { useToast } from "@/components/ui/toasts"
import { refuseUpload } from "@/components/ui/upload-limit"
import { useList } from "@/components/ui/use-list"
import { isHallJson } from "@/lib/core/venues/rules/exchange/hall-format"
import { writePretix } from "@/lib/core/venues/rules/exchange/write-pretix"
import { parseHall, seatTotal } from "@/lib/core/venues/rules/hall-check"
import type { HallDescription } from "@/lib/core/venues/schema"
import { utf8Text } from "@/lib/kernel/decoded"
import { JSON_LIMITS } from "@/lib/kernel/json/measure"
import { LIST_ENDINGS } from "@/lib/kernel/sheets/list-files"
import type { HallActions } from "./types"

/**
 * Loads a hall from a file into the editor without saving (hall.json, a seating plan of pretix, a drawing in a
 * spreadsheet), or downloads this one.
 */
export function HallFile({
  description,
  readSketch,
  onRead,
}: {
  description: HallDescription
  readSketch: HallActions["readSketch"]
  onRead: (description: HallDescription) => void
}) {
  const t = useTranslations("venues")
  const words = useRefusalWords()
  const list = useList()
  const tell = useToast()
  const input = useRef<HTMLInputElement>(null)
  const [busy, start] = useTransition()

  const readJson = (source: Uint8Array | string): void => {
    const parsed = parseHall(source, (note) => tell(words(note)))
    if (!parsed.ok) return void tell(words(parsed.refusal), "refused")
    onRead(parsed.value)
    tell(t("hall.fileRead", { seats: seatTotal(parsed.value) }))
  }
  const readOnServer = (file: File) =>
    start(async () => {
      const read = refuseUpload({ file }) ?? (await readSketch({ file }))
      if (!read.ok) return tell(words(read.refusal), "refused")
      if ("json" in read.value) return readJson(read.value.json)
      const { description: drawn, notes } = read.value
      onRead(drawn)
      tell(t("hall.fileRead", { seats: notes.seats }))
      if (notes.formulas.length > 0)
        tell(t("hall.sketchFormulas", { count: notes.formulas.length, cells: list(notes.formulas.slice(0, 5)) }))
      if (notes.ignored.length > 0)
        tell(t("hall.sketchIgnored", { count: notes.ignored.length, cells: list(notes.ignored.slice(0, 5)) }))
      if (notes.otherSheets.length > 0) tell(t("hall.sketchSheets", { sheets: list(notes.otherSheets.slice(0, 5)) }))
    })
  const readFile = async (file: File): Promise<void> => {
    // One byte more than the limit is enough to be refused.
    const bytes = new Uint8Array(await file.slice(0, JSON_LIMITS.mb * 2 ** 20 + 1).arrayBuffer())
    if (isHallJson(file.name, bytes) && utf8Text(bytes) !== null) readJson(bytes)
    else readOnServer(file)
  }
  const take = (name: string, value: unknown) =>
    saveFile(name, new Blob([JSON.stringify(value, null, 1)], { type: "application/json" }))
  return (
    <>
      <input
        ref={input}
        type="file"
        accept={`.json,application/json,${LIST_ENDINGS}`}
        hidden
        aria-label={t("hall.fileIn")}
        onChange={(event) => {
          const file = event.target.files?.[0]
          event.target.value = ""
          if (file) void readFile(file)
        }}
      />
      <Button size="sm" busy={busy} onClick={() => input.current?.click()}>
        {t("hall.fileIn")}
      </Button>
      <PasteButton size="sm" busy={busy} onFile={readFile} />
      <Menu
        label={t("hall.fileOut")}
        size="sm"
        entries={[
          { label: t("hall.outHall"), onSelect: () => take(`${description.name}.json`, description) },
          {
            label: t("hall.outPretix"),
            onSelect: () => take(`${description.name}.pretix.json`, writePretix(description)),
          },
        ]}
      />
    </>
  )
}
