import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { Callout, Panel } from "@/components/ui/panel"
import type { ShownChannel } from "@/lib/core/channels/queries"
import { failureWords } from "@/lib/core/channels/rules"
import { TEMPLATE_KINDS } from "@/lib/kernel/channels"
import { officeZone } from "@/lib/kernel/office-profile"
import { momentLabel } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { testChannelAction } from "./actions"
import { ChannelForm } from "./channel-form"

/** One channel with its state, its test and its settings. */
export async function ChannelPanel({ channel }: { channel: ShownChannel }) {
  const [t, locale] = await Promise.all([getTranslations("channels"), currentLocale()])
  const { kind, works, downSince, lastError, pausedUntil, unreadable, lacksSender, lookups, settings } = channel
  const ownTemplates = TEMPLATE_KINDS.filter((of) => settings.templates[of]?.template)
  return (
    <Panel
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
              {ownTemplates.length > 0 ? (
                <SelectField name="templateOf" label={t("testTemplate")}>
                  <option value="">{t("generalTemplate")}</option>
                  {optionsFor(ownTemplates, (of) => t(`shortKinds.${of}`))}
                </SelectField>
              ) : null}
            </FormDialog>
          ) : null}
          <ChannelForm channel={channel} />
        </>
      }
    >
      <p className="m-0 text-[14px]">{t(`about.${kind}`)}</p>
      {unreadable ? <Callout tone="seal" title={t("unreadable")} /> : null}
      {lacksSender ? (
        <Callout tone="amber" title={t("noSender")}>
          {t("noSenderAdvice")}
        </Callout>
      ) : null}
      {downSince ? (
        <Callout tone="amber" title={t("down", { time: momentLabel(downSince, officeZone(), locale) })}>
          <p className="m-0 break-words">{failureWords(lastError, t)}</p>
          {pausedUntil && pausedUntil > clock.now() ? (
            <p className="m-0">{t("pausedUntil", { time: momentLabel(pausedUntil, officeZone(), locale) })}</p>
          ) : null}
        </Callout>
      ) : null}
      {lookups && (lookups.closed || lookups.missed >= lookups.most) ? (
        <Callout tone="amber" title={t("lookupsStopped")}>
          {t("lookupsStoppedBody", { missed: lookups.missed, most: lookups.most })}
        </Callout>
      ) : null}
    </Panel>
  )
}
