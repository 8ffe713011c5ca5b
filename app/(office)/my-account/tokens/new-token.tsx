"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { MOST_TOKEN_DAYS, TOKEN_AREAS } from "@/lib/integration/tokens/schema"
import { createTokenAction } from "./actions"

/** The form for a new token, and then the token itself, which cannot be shown again. */
export function NewToken() {
  const t = useTranslations("tokens")
  const [token, setToken] = useState("")
  return (
    <>
      <FormDialog
        label={t("new")}
        tone="primary"
        action={createTokenAction}
        fixed={{}}
        submit={t("make")}
        onDone={(made) => setToken(made.token)}
      >
        <TextField name="name" label={t("name")} hint={t("nameHint")} required maxLength={60} />
        <FieldGroup legend={t("rights")} least={400}>
          <CheckField name="writes" label={t("allowWrites")} />
          <CheckField name="privateFields" label={t("allowPrivate")} />
        </FieldGroup>
        <FieldGroup legend={t("onlyAreas")}>
          {TOKEN_AREAS.map((area) => (
            <CheckField key={area} name="areas[]" value={area} label={t(`area.${area}`)} />
          ))}
        </FieldGroup>
        <TextField
          name="days"
          type="number"
          label={t("days")}
          hint={t("daysHint")}
          defaultValue={365}
          min={1}
          max={MOST_TOKEN_DAYS}
        />
      </FormDialog>
      <Dialog open={token !== ""} onClose={() => setToken("")} title={t("made")} lead={t("shownOnce")}>
        <div className="flex flex-col items-start gap-3">
          <TextAreaField
            label={t("token")}
            className="w-full"
            value={token}
            rows={2}
            readOnly
            spellCheck={false}
            onFocus={({ target }) => target.select()}
          />
          <Button tone="primary" onClick={() => setToken("")}>
            {t("saved")}
          </Button>
        </div>
      </Dialog>
    </>
  )
}
