import type { Translator } from "next-intl"
import type { ReactNode } from "react"
import { CopyField } from "@/components/core/feeds/copy-field"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { Callout, Panel } from "@/components/ui/panel"
import type { WebhookDto } from "@/lib/core/webhooks/queries"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import {
  changeWebhookAction,
  removeWebhookAction,
  renewWebhookSecretAction,
  sendWebhookAgainAction,
  switchWebhookAction,
  testWebhookAction,
} from "./actions"
import { WebhookFields } from "./webhook-fields"
import { kindWords } from "./words"

type Props = { t: Translator<"webhooks">; locale: Locale; hook: WebhookDto; children: ReactNode }

/** One address, with its log as `children`. */
export function WebhookPanel({ t, locale, hook, children }: Props) {
  const about = hook.name || new URL(hook.url).host
  const input = { webhookId: hook.id }
  const small = { size: "sm", about } as const
  const isOn = hook.disabledAt === null
  const kinds = hook.kinds.map((kind) => kindWords(t, kind))
  return (
    <Panel
      title={about}
      aside={
        <Badge mark tone={isOn ? "pine" : "neutral"}>
          {t(isOn ? "isOn" : "isOff")}
        </Badge>
      }
      actions={
        <>
          {isOn ? (
            <ActionButton {...small} label={t("test")} action={testWebhookAction} input={input} done={t("queued")} />
          ) : null}
          <FormDialog {...small} wide label={t("change")} submit={t("save")} action={changeWebhookAction} fixed={input}>
            <WebhookFields t={t} hook={hook} />
          </FormDialog>
          <ActionButton
            {...small}
            label={t(isOn ? "switchOff" : "switchOn")}
            action={switchWebhookAction}
            input={{ ...input, on: !isOn }}
          />
          <FormDialog
            {...small}
            label={t("remove")}
            lead={t("removeLead")}
            submit={t("remove")}
            action={removeWebhookAction}
            fixed={input}
          />
        </>
      }
    >
      <div className="flex flex-col gap-2 border-line border-b p-4">
        <p className="m-0 break-all font-mono text-[14px]">{hook.url}</p>
        <p className="m-0 text-[14px] text-ink-2">
          {kinds.length === 0 ? t("allKinds") : t("someKinds", { kinds: listed(kinds, locale) })}
        </p>
        {isOn ? null : <Callout tone="amber" title={t(hook.gone ? "gone" : "whileOff")} />}
        {hook.secret === null ? <Callout tone="seal" title={t("secretLost")} /> : null}
        {hook.failed > 0 && isOn ? (
          <Callout
            tone="amber"
            title={t("someFailed", { count: hook.failed })}
            action={
              <ActionButton
                {...small}
                label={t("allAgain")}
                action={sendWebhookAgainAction}
                input={input}
                done={t("queued")}
              />
            }
          />
        ) : null}
        <details open={hook.secret === null}>
          <summary className="cursor-pointer py-1 text-blue">{t("secret")}</summary>
          <div className="flex flex-wrap items-end gap-2">
            {hook.secret === null ? null : <CopyField label={t("secretHint")} value={hook.secret} about={about} />}
            <FormDialog
              {...small}
              label={t("renew")}
              lead={t("renewLead")}
              submit={t("renew")}
              action={renewWebhookSecretAction}
              fixed={input}
            />
          </div>
        </details>
      </div>
      {children}
    </Panel>
  )
}
