import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { channelsFor } from "@/lib/core/channels/queries"
import { failureWords } from "@/lib/core/channels/rules"
import { TEMPLATE_KINDS } from "@/lib/kernel/channels"
import { isInChina, officeZone } from "@/lib/kernel/office-profile"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { testChannelAction } from "./actions"
import { ChannelForm } from "./channel-form"

const isEmail = ({ kind }: { kind: string }): boolean => kind === "mail" || kind === "mailbox"

export async function generateMetadata() {
  return { title: (await getTranslations("channels"))("title") }
}

export default async function ChannelsPage() {
  const channels = (await channelsFor(await requireActor())) ?? notFound()
  const [t, locale] = await Promise.all([getTranslations("channels"), currentLocale()])
  const ordered = isInChina()
    ? channels
    : [...channels.filter(isEmail), ...channels.filter((channel) => !isEmail(channel))]
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <div className="grid grid-cols-1 gap-4 lg:grid-cols-2">
        {ordered.map((channel) => {
          const { kind, works, downSince, lastError, pausedUntil, unreadable, lookups, settings } = channel
          const ownTemplates = TEMPLATE_KINDS.filter((of) => settings.templates[of]?.template)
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
        })}
      </div>
    </>
  )
}
