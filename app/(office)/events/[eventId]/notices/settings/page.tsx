import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { Panel } from "@/components/ui/panel"
import { TickGroups } from "@/components/ui/tick-groups"
import { openChannels } from "@/lib/core/channels/queries"
import { offeredChannels } from "@/lib/core/channels/rules"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventSettings } from "@/lib/core/events/schema"
import { CHASE_STEPS, SHORT_KINDS } from "@/lib/core/events/schema/notices"
import { audienceChoices } from "@/lib/core/notices/queries/audience-choices"
import { LOCALES, type Locale, languageOf } from "@/lib/kernel/locale"
import { isInChina, officeLocale } from "@/lib/kernel/office-profile"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { chooseChannelsAction, inviteEverybodyAction, noticeSettingsAction } from "../actions"
import type { NoticePageProps } from "../notice-tabs"
import { NoticeTabPage, titleOfTab } from "../notice-tabs"
export const generateMetadata = titleOfTab("settings")

/** Outside China, the texts of another language are shown only once somebody has changed them. */
const editedLanguages = (kind: string, texts: Readonly<Record<string, string>>, reader: Locale): Locale[] =>
  LOCALES.filter(
    (language) => isInChina() || [reader, officeLocale()].includes(language) || `${kind} ${language}` in texts,
  )

async function ReminderSteps({ ladder }: Pick<EventSettings["notices"], "ladder">) {
  const t = await getTranslations("channels")
  return (
    <MoreFields label={t("ladder")}>
      <Panel padded title={t("ladder")} aside={t("ladderLead")}>
        <FieldGroup least={170}>
          {[0, 1, 2, 3, 4, 5].map((at) => (
            <FieldGroup key={at} legend={t("step", { number: at + 1 })}>
              <TextField
                name={`ladder.${at}.hours`}
                label={t("hours")}
                type="number"
                min={0}
                max={720}
                defaultValue={ladder[at]?.hours}
              />
              <SelectField name={`ladder.${at}.step`} label={t("does")} defaultValue={ladder[at]?.step}>
                <option value="">{t("unused")}</option>
                {optionsFor(CHASE_STEPS, (step) => t(`steps.${step}`))}
              </SelectField>
            </FieldGroup>
          ))}
        </FieldGroup>
      </Panel>
    </MoreFields>
  )
}

export default async function NoticeSettingsPage({ params }: NoticePageProps) {
  const [actor, { eventId }, t, locale] = await Promise.all([
    requireActor(),
    params,
    getTranslations("channels"),
    currentLocale(),
  ])
  const access = (await eventFor(actor, eventId)) ?? notFound()
  const { people } = (await audienceChoices(actor, eventId, locale)) ?? notFound()
  const offered = offeredChannels(await openChannels())
  const { invitations, entryInNotice, alarmMinutes, headsFirst, ladder, shortTexts } = access.event.settings.notices
  const assembly = assemblyOf(access.event)
  return (
    <NoticeTabPage
      access={access}
      here="settings"
      lead={
        offered.length > 0
          ? t("offered", { list: offered.map((kind) => t(`kinds.${kind}`)).join(" → ") })
          : t("noneOffered")
      }
      actions={
        <>
          {invitations && offered.includes("mail") ? (
            <FormDialog
              label={t("inviteNow")}
              lead={t("inviteNowLead")}
              submit={t("inviteNow")}
              done={t("queued")}
              action={inviteEverybodyAction}
              fixed={{ eventId }}
            />
          ) : null}
          {offered.length > 0 ? (
            <FormDialog
              wide
              label={t("chooseFor")}
              lead={t("chooseForLead")}
              submit={t("save")}
              done={t("saved")}
              action={chooseChannelsAction}
              fixed={{ eventId }}
            >
              <TickGroups
                name="participationIds"
                legend={t("person")}
                things={people.map(({ id, name, unit }) => ({ id, name, group: unit || "—" }))}
              />
              <FieldGroup>
                {offered.map((kind, at) => (
                  <SelectField key={kind} name="channels[]" label={t("choice", { number: at + 1 })} defaultValue={kind}>
                    <option value="">{t("unused")}</option>
                    {optionsFor(offered, (channel) => t(`kinds.${channel}`))}
                  </SelectField>
                ))}
              </FieldGroup>
            </FormDialog>
          ) : null}
        </>
      }
    >
      {mayRunEvent(actor, access.membership) ? (
        <ActionForm action={noticeSettingsAction} fixed={{ eventId }} submit={t("save")} done={t("saved")}>
          <Panel padded title={t("general")}>
            <FieldGroup least={320}>
              <CheckField name="headsFirst" label={t("headsFirst", { assembly })} defaultChecked={headsFirst} />
              <div className={offered.includes("mail") ? "contents" : "hidden"}>
                <CheckField name="entryInNotice" label={t("entryInNotice")} defaultChecked={entryInNotice} />
                <CheckField name="invitations" label={t("invitations")} defaultChecked={invitations} />
                <TextField
                  name="alarmMinutes"
                  label={t("alarmMinutes")}
                  type="number"
                  min={0}
                  max={1440}
                  defaultValue={alarmMinutes}
                />
              </div>
            </FieldGroup>
          </Panel>
          <ReminderSteps ladder={ladder} />
          <div hidden={offered.every((kind) => kind === "mail")}>
            <MoreFields label={t("shortTexts")}>
              <Panel padded title={t("shortTexts")} aside={t("shortLead")}>
                <FieldGroup least={420}>
                  {SHORT_KINDS.flatMap((kind) =>
                    editedLanguages(kind, shortTexts, locale).map((language) => {
                      const key = `${kind} ${language}`
                      return (
                        <TextField
                          key={key}
                          name={`shortTexts.${key}`}
                          label={`${t(`shortKinds.${kind}`)} · ${new Intl.DisplayNames(locale, { type: "language" }).of(languageOf(language))}`}
                          maxLength={200}
                          defaultValue={shortTexts[key] || wordsFor(language, "notices")(`short.${kind}`)}
                        />
                      )
                    }),
                  )}
                </FieldGroup>
              </Panel>
            </MoreFields>
          </div>
        </ActionForm>
      ) : null}
    </NoticeTabPage>
  )
}
