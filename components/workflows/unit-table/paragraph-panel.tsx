"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { TextAreaField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { listed } from "@/lib/kernel/listed"
import type { ParagraphDifferences } from "@/lib/workflows/placeholders/schema/paste"

type Props = {
  text: string
  differences: ParagraphDifferences | null
  mayEdit: boolean
  busy: boolean
  /** Resolves to whether it was saved. */
  onSave: (text: string) => Promise<boolean>
}

/** The paragraph of attendees that the notices quote. */
export function ParagraphPanel({ text, differences, mayEdit, busy, onSave }: Props): ReactElement {
  const t = useTranslations("unitTable.paragraph")
  const locale = useLocale()
  const [draft, setDraft] = useState<string | null>(null)
  const save = async (next: string): Promise<void> => {
    if (await onSave(next)) setDraft(null)
  }
  const edit = mayEdit && draft === null && (
    <Button size="sm" onClick={() => setDraft(text)}>
      {t("edit")}
    </Button>
  )
  return (
    <Panel padded title={t("title")} actions={edit}>
      <div className="grid gap-3 text-sm">
        {differences ? (
          <Callout tone="amber" title={t("differs")}>
            {(["onlyInTable", "onlyInText"] as const)
              .filter((side) => differences[side].length > 0)
              .map((side) => t(side, { names: listed(differences[side], locale) }))
              .join(" ")}
          </Callout>
        ) : null}
        {draft === null ? (
          <p className="m-0 whitespace-pre-wrap break-words text-ink-2">{text}</p>
        ) : (
          <>
            <TextAreaField
              hideLabel
              autoFocus
              label={t("title")}
              hint={t("hint")}
              rows={9}
              value={draft}
              onChange={({ target }) => setDraft(target.value)}
            />
            <div className="flex flex-wrap gap-2">
              <Button busy={busy} onClick={() => save(draft)}>
                {t("save")}
              </Button>
              <Button tone="quiet" onClick={() => setDraft(null)}>
                {t("cancel")}
              </Button>
            </div>
          </>
        )}
      </div>
    </Panel>
  )
}
