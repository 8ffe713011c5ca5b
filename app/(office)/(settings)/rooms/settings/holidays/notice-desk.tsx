"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { TextAreaField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import type { HolidayYear } from "@/lib/workflows/holidays/rules/years"
import type { CalendarChanges, NoticePreview } from "@/lib/workflows/holidays/schema"
import { enterHolidayNoticeAction, previewHolidayNoticeAction, removeHolidayNoticeAction } from "./actions"
import { ChangeList } from "./change-list"
import { HolidayList } from "./holiday-list"

type Done = { readonly year: number; readonly changes: CalendarChanges; readonly removed: boolean }

/** Takes a pasted notice, shows how it was read and what it changes, and enters it. Below stand the years as they are known. */
export function NoticeDesk({ years }: { years: readonly HolidayYear[] }) {
  const t = useTranslations("holidays")
  const list = useList()
  const [text, setText] = useState("")
  // The text stays with its preview, so that what is entered is what was shown.
  const [preview, setPreview] = useState<(NoticePreview & { text: string }) | null>(null)
  const [done, setDone] = useState<Done | null>(null)
  const finish = (removed: boolean) => (result: Omit<Done, "removed">) => {
    setDone({ ...result, removed })
    setPreview(null)
    if (!removed) setText("")
  }
  return (
    <div className="flex max-w-3xl flex-col gap-4">
      <Panel title={t("paste")} padded>
        <ActionForm
          action={previewHolidayNoticeAction}
          fixed={{ text }}
          submit={t("preview")}
          onDone={(read) => {
            setPreview({ ...read, text })
            setDone(null)
          }}
        >
          <TextAreaField
            label={t("text")}
            hint={t("textHint")}
            rows={8}
            required
            value={text}
            onChange={({ target }) => setText(target.value)}
          />
        </ActionForm>
      </Panel>
      {preview?.text === text ? (
        <Panel title={t("previewOf", { year: String(preview.year) })} aside={t("notSaved")} padded>
          <ActionForm
            action={enterHolidayNoticeAction}
            fixed={{ text: preview.text }}
            submit={t("enter")}
            onDone={finish(false)}
          >
            {preview.replaces ? <Callout tone="amber" title={t("replaces", { year: String(preview.year) })} /> : null}
            <HolidayList holidays={preview.holidays} />
            {preview.unused.length > 0 ? <Callout title={t("unused")}>{list(preview.unused)}</Callout> : null}
            {preview.overridden.length > 0 ? (
              <Callout tone="amber" title={t("overridden", { days: list(preview.overridden) })} />
            ) : null}
            <ChangeList {...preview.changes} />
          </ActionForm>
        </Panel>
      ) : null}
      {done ? (
        <Panel padded>
          <div className="flex flex-col gap-3">
            <Callout tone="pine" title={t(done.removed ? "removed" : "entered", { year: String(done.year) })} />
            <ChangeList {...done.changes} />
          </div>
        </Panel>
      ) : null}
      {years.map(({ year, source, holidays }) => (
        <Panel
          key={year}
          padded
          title={t("year", { year: String(year) })}
          aside={<span className={source === "provisional" ? "text-amber" : undefined}>{t(`sources.${source}`)}</span>}
          actions={
            source === "entered" ? (
              <FormDialog
                size="sm"
                label={t("remove")}
                about={t("year", { year: String(year) })}
                lead={t("removeLead")}
                submit={t("remove")}
                action={removeHolidayNoticeAction}
                fixed={{ year }}
                onDone={finish(true)}
              />
            ) : null
          }
        >
          <HolidayList holidays={holidays} />
        </Panel>
      ))}
    </div>
  )
}
