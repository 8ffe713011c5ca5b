import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { CheckField, TextAreaField } from "@/components/ui/field"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { replyFormFor } from "@/lib/core/guest-list/queries/form"
import { placesText } from "@/lib/core/guest-list/rules/columns"
import { takesAnswers } from "@/lib/core/guest-list/rules/form"
import { valueText } from "@/lib/core/guest-list/rules/words"
import type { Question } from "@/lib/core/guest-list/schema"
import { listed } from "@/lib/kernel/listed"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { loadPublishedOptions } from "@/lib/session/itineraries/queries/published-options"
import { registrationFor } from "@/lib/workflows/registration/queries/office"
import { deleteQuestionAction, inviteAction } from "./actions"
import { QuestionDialog } from "./question-dialog"
import { PendingRegistrations, RegistrationSettings } from "./registration"
import { FormSettings } from "./settings"

export async function generateMetadata() {
  return { title: (await getTranslations("guestList"))("form.title") }
}

export default async function ReplyFormPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const [t, locale] = await Promise.all([getTranslations("guestList"), currentLocale()])
  const found = await replyFormFor(actor, eventId)
  const overview = await registrationFor(actor, eventId, clock.now(), locale)
  if (!found || !overview) notFound()
  const { event, form, questions, demands, unanswered, reached, byHand } = found
  const sessions = found.sessions.map(({ id, title, startsAt }) => ({
    id,
    title,
    label: startsAt ? `${title} · ${dayAndTime(startsAt, event.zone, locale)}` : title,
  }))
  const published = await loadPublishedOptions(eventId)
  const awaitsPublishing = ({ isAsked, options }: Question): boolean =>
    isAsked && options.some((option) => option.sessions.length > 0 && !published.has(option.id))
  const isOpen = takesAnswers(form, event, clock.now())
  return (
    <>
      <PageHead
        title={t("form.title")}
        lead={t(isOpen ? "form.leadOpen" : "form.leadClosed")}
        actions={
          <>
            <LinkButton href={`/events/${eventId}/people`}>{t("form.back")}</LinkButton>
            {isOpen ? (
              <FormDialog
                tone="primary"
                label={t("invite.open")}
                lead={t("invite.lead", { count: unanswered, reached, byHand, inParty: unanswered - reached - byHand })}
                action={inviteAction}
                fixed={{ eventId }}
                submit={t("invite.send")}
                done={t("invite.done")}
              >
                <TextAreaField name="body" label={t("invite.body")} rows={5} maxLength={2000} />
                <CheckField
                  name="toAll"
                  label={t("invite.toAll", { count: found.coming })}
                  defaultChecked={unanswered === 0}
                />
              </FormDialog>
            ) : null}
          </>
        }
      />
      {questions.some(awaitsPublishing) ? (
        <div className="mb-4">
          <Callout
            tone="amber"
            title={t("form.unpublished", {
              questions: listed(
                questions.filter(awaitsPublishing).map(({ label }) => `“${label}”`),
                locale,
              ),
            })}
            action={
              <LinkButton size="sm" href={`/events/${eventId}/publish`}>
                {t("form.publish")}
              </LinkButton>
            }
          />
        </div>
      ) : null}
      <PendingRegistrations {...{ eventId, overview }} />
      <div className="grid items-start gap-4 lg:grid-cols-[2fr_1fr]">
        <Panel title={t("form.questions")} aside={<QuestionDialog {...{ eventId, sessions }} />}>
          <p className="m-0 px-4 py-3 text-ink-2 text-sm">{t("form.always")}</p>
          {questions.map((question) => (
            <section key={question.id} className="border-line-2 border-t px-4 py-3">
              <div className="flex flex-wrap items-center gap-2">
                <h3 className="m-0 min-w-0 flex-1 basis-48 break-words font-semibold text-base">{question.label}</h3>
                <Badge>{t(`kinds.${question.kind}`)}</Badge>
                {question.isAsked ? null : <Badge tone="amber">{t("question.notAsked")}</Badge>}
                <QuestionDialog {...{ eventId, question, sessions }} />
                <FormDialog
                  size="sm"
                  tone="quiet"
                  label={t("question.delete")}
                  about={question.label}
                  lead={t("question.deleteLead")}
                  action={deleteQuestionAction}
                  fixed={{ eventId, id: question.id }}
                  submit={t("question.delete")}
                />
              </div>
              <ul className="m-0 mt-1 list-none p-0 text-sm">
                {question.options.map((option) => (
                  <li key={option.id}>
                    {valueText(question, option.id, t)}
                    <span className="text-ink-2">
                      {[
                        "",
                        t("form.chosen", { count: demands.get(option.id)?.taken ?? 0 }),
                        ...[placesText(option, demands.get(option.id), t)].filter(Boolean),
                        ...option.sessions.map(({ title }) => t("form.attends", { title })),
                      ].join(" · ")}
                    </span>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </Panel>
        <div className="flex min-w-0 flex-col gap-4">
          <FormSettings {...{ eventId, form, questions }} />
          <RegistrationSettings {...{ eventId, overview, isOpen }} />
        </div>
      </div>
    </>
  )
}
