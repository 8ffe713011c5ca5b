import { notFound } from "next/navigation"
import { useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { channelsFor } from "@/lib/channels/queries"
import { CHANNEL_FIELDS } from "@/lib/channels/schema"
import type { ChannelKind } from "@/lib/kernel/channels"
import { PERSONAL_CHANNELS } from "@/lib/kernel/channels"
import { DEFAULT_ZONE, momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { baseUrl } from "@/lib/platform/base-url"
import { reportToken } from "@/lib/platform/channels/open"
import { currentLocale } from "@/lib/platform/i18n"
import { saveChannelAction, testChannelAction } from "./actions"
export async function generateMetadata() {
  return { title: (await getTranslations("channels"))("title") }
}

type Shown = NonNullable<Awaited<ReturnType<typeof channelsFor>>>[number]
const PROVIDERS = { sms: ["gateway", "aliyun", "tencent"], robot: ["wecom", "dingtalk", "feishu"] } as const

function ChannelForm({ channel: { kind, settings, hasSecret } }: { channel: Shown }) {
  const t = useTranslations("channels")
  const number = (name: "perMinute" | "price" | "position") => ({
    name,
    label: t(`fields.${name}`),
    type: "number",
    min: 0,
    defaultValue: settings[name],
  })
  const personal = PERSONAL_CHANNELS.some((channel) => channel === kind)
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
      <CheckField name="on" label={t("on")} defaultChecked={settings.on || !(hasSecret || settings.url)} />
      {kind === "sms" || kind === "robot" ? (
        <SelectField name="provider" label={t("fields.provider")} defaultValue={settings.provider}>
          {optionsFor(PROVIDERS[kind], (provider) => t(`kinds.${provider}`))}
        </SelectField>
      ) : null}
      {CHANNEL_FIELDS[kind].map((name) => (
        <TextField
          key={name}
          name={name}
          label={t(`fields.${name}`, { kind })}
          maxLength={500}
          defaultValue={settings[name]}
          type={name === "secret" ? "password" : "text"}
          autoComplete={name === "secret" ? "new-password" : "off"}
          hint={name === "secret" && hasSecret && t("secretKept")}
          placeholder={
            name === "variables" ? "name, event, title, detail" : name === "url" ? EXAMPLES[kind] : undefined
          }
        />
      ))}
      <FieldGroup>
        {kind === "mailbox" ? null : <TextField {...number("perMinute")} />}
        {personal ? <TextField {...number("position")} min={1} max={9} /> : null}
        {kind === "sms" ? <TextField {...number("price")} step="0.001" /> : null}
      </FieldGroup>
      {personal ? <CheckField name="optIn" label={t("fields.optIn")} defaultChecked={settings.optIn} /> : null}
      {kind === "sms" || kind === "mail" || kind === "folder" ? (
        <TextField readOnly label={t("reportsAt")} value={`${baseUrl()}/api/channels/${reportToken(kind)}`} />
      ) : null}
    </FormDialog>
  )
}

const EXAMPLES: Partial<Record<ChannelKind, string>> = {
  mail: "smtps://mail.example.cn:465",
  mailbox: "imaps://mail.example.cn",
}

export default async function ChannelsPage() {
  const channels = (await channelsFor(await requireActor())) ?? notFound()
  const [t, locale] = await Promise.all([getTranslations("channels"), currentLocale()])
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <div className="grid grid-cols-1 gap-4 lg:grid-cols-2">
        {channels.map((channel) => {
          const { kind, works, downSince, lastError, unreadable } = channel
          return (
            <Panel
              key={kind}
              padded
              title={t(`kinds.${kind}`)}
              aside={
                <Badge mark tone={works ? "pine" : "neutral"}>
                  {t(works ? "isOn" : "isOff")}
                </Badge>
              }
              actions={
                <>
                  {works ? (
                    <FormDialog
                      size="sm"
                      label={t("test")}
                      about={t(`kinds.${kind}`)}
                      submit={t("test")}
                      done={t("tested")}
                      action={testChannelAction}
                      fixed={{ kind }}
                    >
                      {kind === "robot" || kind === "mailbox" ? null : (
                        <TextField name="to" label={t("testTo", { kind })} required maxLength={254} />
                      )}
                    </FormDialog>
                  ) : null}
                  <ChannelForm channel={channel} />
                </>
              }
            >
              <p className="m-0 text-[14px]">{t(`about.${kind}`)}</p>
              {unreadable ? <Callout tone="seal" title={t("unreadable")} /> : null}
              {downSince ? (
                <Callout tone="amber" title={t("down", { time: momentLabel(downSince, DEFAULT_ZONE, locale) })}>
                  {lastError}
                </Callout>
              ) : null}
            </Panel>
          )
        })}
      </div>
    </>
  )
}
