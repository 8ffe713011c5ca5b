import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import type { ShownChannel } from "@/lib/core/channels/queries"
import { isEmailKind } from "@/lib/core/channels/rules/mail"
import { CHANNEL_FIELDS, CHANNEL_LIMIT_FIELDS } from "@/lib/core/channels/schema"
import type { ChannelKind, ChannelSettings } from "@/lib/kernel/channels"
import { PERSONAL_CHANNELS, TEMPLATE_KINDS, USUAL_KEYWORD } from "@/lib/kernel/channels"
import { baseUrl } from "@/lib/platform/base-url"
import { reportToken } from "@/lib/platform/channels/open"
import { DemoNote } from "../demo-note"
import { saveChannelAction } from "./actions"
import { SignInFields } from "./sign-in-fields"

const PROVIDERS = { sms: ["gateway", "aliyun", "tencent"], robot: ["wecom", "dingtalk", "feishu"] } as const

/** Fields that few offices need. They are shown from the start once one is filled in. */
function Seldom({ title, used, children }: { title: string; used: boolean; children: ReactNode }) {
  return (
    <details open={used}>
      <summary className="cursor-pointer font-semibold">{title}</summary>
      <div className="mt-2 flex flex-col gap-3">{children}</div>
    </details>
  )
}

function SmsTemplates({ templates }: Pick<ChannelSettings, "templates">) {
  const t = useTranslations("channels")
  return (
    <Seldom title={t("templates")} used={Object.values(templates).some(({ template }) => template !== "")}>
      <p className="m-0 text-ink-2">{t("templatesLead", { names: "date, time, place" })}</p>
      {TEMPLATE_KINDS.map((kind) => (
        <FieldGroup key={kind} legend={t(`shortKinds.${kind}`)} least={200}>
          {(["template", "variables"] as const).map((name) => (
            <TextField
              key={name}
              name={`templates.${kind}.${name}`}
              label={t(`fields.${name}`)}
              maxLength={500}
              defaultValue={templates[kind]?.[name]}
            />
          ))}
        </FieldGroup>
      ))}
    </Seldom>
  )
}

export function ChannelForm({ channel }: { channel: ShownChannel }) {
  const { kind, settings, hasSecret, hasRefreshToken } = channel
  const t = useTranslations("channels")
  const number = (name: (typeof CHANNEL_LIMIT_FIELDS)[ChannelKind][number] | "price" | "position") => ({
    name,
    label: t(`fields.${name}`),
    type: "number",
    min: 0,
    defaultValue: settings[name],
  })
  const personal = PERSONAL_CHANNELS.some((channel) => channel === kind)
  const orderAndLimits = (
    <>
      {personal ? (
        <FieldGroup>
          <TextField {...number("position")} min={1} max={9} />
          {kind === "sms" ? <TextField {...number("price")} step="0.001" /> : null}
        </FieldGroup>
      ) : null}
      {personal ? <CheckField name="optIn" label={t("fields.optIn")} defaultChecked={settings.optIn} /> : null}
      {kind === "mailbox" ? null : (
        <FieldGroup legend={t("limits")}>
          {CHANNEL_LIMIT_FIELDS[kind].map((name) => (
            <TextField key={name} {...number(name)} max={name === "connections" ? 8 : undefined} />
          ))}
          <p className="col-span-full m-0 text-[13px] text-ink-2">{t("limitsHint", { kind })}</p>
        </FieldGroup>
      )}
    </>
  )
  return (
    <FormDialog
      size="sm"
      label={t("setUp")}
      about={t(`kinds.${kind}`)}
      lead={t(`about.${kind}`)}
      submit={t("save")}
      action={saveChannelAction}
      fixed={{ kind }}
    >
      <DemoNote />
      <CheckField name="on" label={t("on")} defaultChecked={settings.on || !(hasSecret || settings.url)} />
      {kind === "sms" || kind === "robot" ? (
        <SelectField name="provider" label={t("fields.provider")} defaultValue={settings.provider}>
          {optionsFor(PROVIDERS[kind], (provider) => t(`kinds.${provider}`))}
        </SelectField>
      ) : null}
      {isEmailKind(kind) ? (
        <SignInFields {...{ kind, settings, hasSecret, hasRefreshToken }} />
      ) : (
        CHANNEL_FIELDS[kind].map((name) => (
          <TextField
            key={name}
            name={name}
            label={t(`fields.${name}`, { kind })}
            maxLength={500}
            defaultValue={settings[name]}
            type={name === "secret" ? "password" : "text"}
            autoComplete={name === "secret" ? "new-password" : "off"}
            hint={
              name === "secret"
                ? hasSecret && t("secretKept")
                : name === "variables" && t("variablesHint", { names: "name, event, title, detail" })
            }
            placeholder={name === "keyword" ? USUAL_KEYWORD : undefined}
          />
        ))
      )}
      {kind === "sms" ? <SmsTemplates templates={settings.templates} /> : null}
      {kind === "mail" ? (
        <Seldom
          title={t("moreSettings")}
          used={settings.optIn || CHANNEL_LIMIT_FIELDS.mail.some((name) => settings[name] > 0)}
        >
          {orderAndLimits}
        </Seldom>
      ) : (
        orderAndLimits
      )}
      {kind === "dingtalk" ? (
        <CheckField name="noReports" label={t("fields.noReports")} defaultChecked={settings.noReports} />
      ) : null}
      {kind === "folder" ? null : (
        <Seldom title={t("network")} used={settings.proxy !== "" || settings.authority !== ""}>
          <TextField
            name="proxy"
            label={t("fields.proxy")}
            maxLength={500}
            defaultValue={settings.proxy}
            autoComplete="off"
            hint={t("proxyHint", { plain: "http://10.0.0.3:3128", withPassword: "http://user:password@10.0.0.3:3128" })}
          />
          <TextAreaField
            name="authority"
            label={t("fields.authority")}
            maxLength={20_000}
            defaultValue={settings.authority}
            placeholder="-----BEGIN CERTIFICATE-----"
            hint={t("authorityHint")}
          />
        </Seldom>
      )}
      {kind === "sms" || kind === "mail" || kind === "folder" ? (
        <TextField readOnly label={t("reportsAt")} value={`${baseUrl()}/api/channels/${reportToken(kind)}`} />
      ) : null}
    </FormDialog>
  )
}
