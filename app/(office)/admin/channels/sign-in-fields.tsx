"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { DayField } from "@/components/ui/when-field"
import type { ShownChannel } from "@/lib/core/channels/queries"
import { SIGN_IN_FIELDS } from "@/lib/core/channels/schema"
import { SIGN_IN_METHODS, type SignInMethod } from "@/lib/kernel/channels"
import { presetServer } from "@/lib/kernel/mail-sign-in"

const RECIPES = "docs/reference/mail-providers.md"

type Props = Pick<ShownChannel, "kind" | "settings" | "hasSecret" | "hasRefreshToken">

/** The server and account of email or of the mailbox. Only the fields of the chosen provider are shown and sent. */
export function SignInFields({ kind, settings, hasSecret, hasRefreshToken }: Props) {
  const t = useTranslations("channels")
  const [method, setMethod] = useState(settings.signIn)
  const isPreset = presetServer(kind, method) !== undefined
  const isStored = method === settings.signIn
  const isKept: Partial<Record<string, boolean>> = { secret: hasSecret, refreshToken: hasRefreshToken }
  const example = kind === "mail" ? "smtps://mail.example.org:465" : "imaps://mail.example.org"
  return (
    <>
      <SelectField
        name="signIn"
        label={t("signIn.label")}
        value={method}
        onChange={({ target }) => setMethod(target.value as SignInMethod)}
        hint={method !== "password" && t(`signIn.about.${method}`, { page: RECIPES })}
      >
        {optionsFor(SIGN_IN_METHODS, (choice) => t(`signIn.methods.${choice}`))}
      </SelectField>
      {SIGN_IN_FIELDS[method].map((name) => (
        <TextField
          // A secret that was typed for one provider must not be sent to the next.
          key={name in isKept ? `${method} ${name}` : name}
          name={name}
          label={t(`signIn.fields.${name}`, { method })}
          maxLength={name === "refreshToken" ? 4000 : 500}
          defaultValue={settings[name]}
          type={name in isKept ? "password" : "text"}
          autoComplete={name in isKept ? "new-password" : "off"}
          hint={isStored && isKept[name] && t("secretKept")}
          placeholder={name === "url" ? example : undefined}
        />
      ))}
      {method === "microsoft" || method === "oauth" ? (
        <DayField
          name="secretExpiresOn"
          label={t("expiry.field")}
          hint={t("expiry.hint")}
          required={method === "microsoft"}
          defaultValue={settings.secretExpiresOn}
        />
      ) : null}
      {kind === "mail" ? (
        <TextField
          name="sign"
          label={t("signIn.sender")}
          maxLength={500}
          defaultValue={settings.sign}
          autoComplete="off"
          hint={isPreset && t("signIn.senderHint")}
        />
      ) : null}
      {isPreset ? null : (
        <CheckField
          name="allowPlain"
          label={t("signIn.allowPlain")}
          defaultChecked={settings.encryption === "waived"}
        />
      )}
    </>
  )
}
