"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { SelectField } from "@/components/ui/field"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { usualBodies } from "@/lib/workflows/start/rules/body-of-list"
import { type FilePart, LIST_KINDS, type ListedBody } from "@/lib/workflows/start/schema"
import type { DroppedFile, DroppedFiles } from "./use-dropped-files"

/** One file: why it cannot be read, or what each of its sheets was taken for. */
export function FileLine({
  line,
  dropped,
  forOffice,
}: {
  line: DroppedFile
  dropped: DroppedFiles
  forOffice: boolean
}) {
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
        <PartLine
          key={part.index}
          name={file.name}
          part={part}
          forOffice={forOffice}
          onChange={(next) => dropped.correct(file, next)}
        />
      ))}
    </li>
  )
}

type PartProps = { name: string; part: FilePart; forOffice: boolean; onChange: (part: FilePart) => void }

/** Whose list it is: the directory's alone, the body that its heading names, or one that every office has. */
function BodyChoice({ label, part, onChange }: { label: string } & Pick<PartProps, "part" | "onChange">) {
  const t = useTranslations("start.files")
  const [named] = useState(part.body ?? null)
  const usual = usualBodies()
    .filter(({ kind }) => kind !== named?.kind)
    .map((body): ListedBody => ({ ...body, term: named?.term ?? "" }))
  const bodies = named ? [named, ...usual] : usual
  return (
    <SelectField
      hideLabel
      className="w-48"
      label={label}
      value={part.body?.name ?? ""}
      onChange={({ target }) => onChange({ ...part, body: bodies.find((body) => body.name === target.value) ?? null })}
    >
      <option value="">{t("phoneList")}</option>
      {bodies.map((body) => (
        <option key={body.name} value={body.name}>
          {t("membersOf", { name: body.name })}
        </option>
      ))}
    </SelectField>
  )
}

function PartLine({ name, part, forOffice, onChange }: PartProps) {
  const t = useTranslations("start")
  const { sheet, kind, glimpse, isSheet } = part
  const place = [name, sheet].filter(Boolean).join(" · ")
  const kinds = LIST_KINDS.filter((offered) => (offered === "schedule" ? !forOffice : isSheet || offered === "hall"))
  return (
    <div className="mt-1.5 flex flex-wrap items-center gap-2">
      <p className="m-0 min-w-0 flex-1 basis-60 truncate text-sm">
        {sheet} <span className="text-ink-2">{glimpse}</span>
      </p>
      {kind === "people" && forOffice ? (
        <BodyChoice label={t("files.bodyOf", { place })} part={part} onChange={onChange} />
      ) : null}
      <SelectField
        hideLabel
        className="w-36"
        label={t("files.kindOf", { place })}
        value={kinds.find((offered) => offered === kind) ?? ""}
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
