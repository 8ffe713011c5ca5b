"use client"

import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { CATEGORIES } from "@/lib/core/people/schema"
import { type FilePart, LIST_KINDS } from "@/lib/workflows/start/schema"
import type { DroppedFile, DroppedFiles } from "./use-dropped-files"

/** One file: why it cannot be read, or what each of its sheets was taken for. */
export function FileLine({ line, dropped }: { line: DroppedFile; dropped: DroppedFiles }) {
  const t = useTranslations("start.files")
  const words = useRefusalWords()
  const { file, parts, refusal } = line
  const unknown = parts.every(({ kind }) => kind === null)
  return (
    <li className="border-line-2 border-b py-2 last:border-b-0">
      <div className="flex items-center gap-2">
        <b className="min-w-0 break-all font-semibold">{file.name}</b>
        {unknown ? (
          <Badge tone="amber" mark>
            {t("notImported")}
          </Badge>
        ) : null}
        <Button
          tone="quiet"
          size="sm"
          className="ml-auto"
          aria-label={t("removeFile", { name: file.name })}
          onClick={() => dropped.remove(file)}
        >
          {t("remove")}
        </Button>
      </div>
      {unknown ? <p className="m-0 text-amber text-sm">{refusal ? words(refusal) : t("unknown")}</p> : null}
      {parts.map((part) => (
        <PartLine key={part.index} name={file.name} part={part} onChange={(next) => dropped.correct(file, next)} />
      ))}
    </li>
  )
}

function PartLine({ name, part, onChange }: { name: string; part: FilePart; onChange: (part: FilePart) => void }) {
  const t = useTranslations("start")
  const people = useTranslations("people")
  const { sheet, kind, glimpse, readAs } = part
  const place = [name, sheet].filter(Boolean).join(" · ")
  const kinds = readAs ? LIST_KINDS : LIST_KINDS.filter((offered) => offered === "hall" || offered === "schedule")
  return (
    <div className="mt-1.5 flex flex-wrap items-center gap-2">
      <p className="m-0 min-w-0 flex-1 basis-60 truncate text-sm">
        {sheet} <span className="text-ink-2">{glimpse}</span>
      </p>
      {kind === "people" && readAs ? (
        <SelectField
          hideLabel
          className="w-36"
          label={t("files.categoryOf", { place })}
          value={readAs.people.kind}
          onChange={({ target }) =>
            onChange({ ...part, readAs: { ...readAs, people: { ...readAs.people, kind: target.value } } })
          }
        >
          {CATEGORIES.map((category) => (
            <option key={category} value={category}>
              {people(`category.${category}`)}
            </option>
          ))}
        </SelectField>
      ) : null}
      <SelectField
        hideLabel
        className="w-36"
        label={t("files.kindOf", { place })}
        value={kind ?? ""}
        onChange={({ target }) => onChange({ ...part, kind: kinds.find((known) => known === target.value) ?? null })}
      >
        {kinds.map((offered) => (
          <option key={offered} value={offered}>
            {t(`kinds.${offered}`)}
          </option>
        ))}
        <option value="">{t("files.notImported")}</option>
      </SelectField>
    </div>
  )
}
