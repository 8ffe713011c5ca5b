"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { Importer } from "@/components/core/imports/importer"
import { LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { changeTermAction, previewTermAction } from "../../../actions"

type Props = {
  bodyId: string
  latestId: string
  bodyName: string
  proposed: { term: string; day: string }
  undo: ReactNode
}

/** The name, first day and list of a body's next term, or the way to it once it exists. */
export function TermImport({ bodyId, latestId, bodyName, proposed, undo }: Props): ReactNode {
  const t = useTranslations("directory")
  const [term, setTerm] = useState(proposed.term)
  const [day, setDay] = useState(proposed.day)
  const back = { href: `/directory/bodies/${latestId}`, label: t("import.toList") }
  if (latestId !== bodyId)
    return (
      <>
        <PageHead
          title={t("newTerm.title")}
          lead={bodyName}
          actions={
            <>
              {undo}
              <LinkButton tone="primary" href={back.href}>
                {back.label}
              </LinkButton>
            </>
          }
        />
        <Panel>
          <EmptyState title={t("newTerm.done")}>{t("newTerm.next")}</EmptyState>
        </Panel>
      </>
    )
  return (
    <Importer
      title={t("newTerm.title")}
      lead={`${bodyName} · ${t("newTerm.lead")}`}
      back={back}
      above={
        <div className="grid max-w-xl gap-4 sm:grid-cols-2">
          <TextField
            label={t("newTerm.term")}
            required
            maxLength={40}
            value={term}
            onChange={(event) => setTerm(event.target.value)}
          />
          <DayField label={t("newTerm.day")} required value={day} onChange={(value) => setDay(value)} />
        </div>
      }
      chooser={term.trim() && day ? undefined : () => <p className="m-0 text-ink-2">{t("newTerm.fieldsFirst")}</p>}
      preview={previewTermAction}
      confirm={changeTermAction}
      confirmLabel={t("newTerm.confirm")}
      to={{ bodyId, term, day }}
    >
      {undo}
    </Importer>
  )
}
