"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, useId, useState } from "react"
import { Button } from "@/components/ui/button"
import { ConfirmDialog } from "@/components/ui/dialog"
import { SelectField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import type { OfficerPageData } from "@/lib/core/accounts/queries/officers"
import type { Officers } from "@/lib/core/accounts/schema/officers"
import { OFFICERS } from "@/lib/kernel/actor"
import { setOfficersAction } from "./actions"

/** 三员分设: divides the administration among three accounts, or hands a part over. */
export function OfficersPanel({ pageData }: { pageData: OfficerPageData }) {
  const t = useTranslations("accounts.officers")
  const roles = useTranslations("shell")
  const words = useRefusalWords()
  const form = useId()
  const [asked, setAsked] = useState<Officers | null>(null)
  // Whoever did it may have another role now, and is signed out then.
  const { run, busy, refusal } = useAction(setOfficersAction, {
    quiet: true,
    onDone: () => window.location.assign("/sign-in"),
  })
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const given = new FormData(event.currentTarget)
    const idOf = (name: keyof Officers) => String(given.get(name) ?? "")
    setAsked({
      SYSTEM_ADMINISTRATOR: idOf("SYSTEM_ADMINISTRATOR"),
      SECURITY_ADMINISTRATOR: idOf("SECURITY_ADMINISTRATOR"),
      AUDITOR: idOf("AUDITOR"),
    })
  }
  return (
    <Panel title={t("title")} padded className="mt-4 max-w-3xl">
      <p className="mt-0 mb-4 text-[14px] text-ink-2">{t(pageData.holders ? "leadOn" : "leadOff")}</p>
      <form id={form} onSubmit={submit} className="grid gap-4">
        {refusal ? <Callout tone="seal" title={words(refusal)} /> : null}
        {OFFICERS.map((officer) => (
          <SelectField
            key={officer}
            name={officer}
            label={roles(`roles.${officer}`)}
            hint={t(`may.${officer}`)}
            defaultValue={pageData.holders?.[officer] ?? ""}
            required
          >
            <option value="">{t("choose")}</option>
            {pageData.accounts.map(({ id, name, role }) => (
              <option key={id} value={id}>
                {`${name} · ${roles(`roles.${role}`)}`}
              </option>
            ))}
          </SelectField>
        ))}
        <div>
          <Button type="submit" busy={busy}>
            {t(pageData.holders ? "handOver" : "divide")}
          </Button>
        </div>
      </form>
      <ConfirmDialog
        open={asked !== null}
        onClose={() => setAsked(null)}
        onConfirm={() => {
          if (asked) void run(asked)
          setAsked(null)
        }}
        title={t(pageData.holders ? "confirmHandOver" : "confirm")}
        confirm={t("do")}
        busy={busy}
        danger
      >
        <p className="m-0">{t("loses")}</p>
      </ConfirmDialog>
    </Panel>
  )
}
