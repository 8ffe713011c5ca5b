"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useState } from "react"
import { instantIn } from "@/components/session/itinerary/publish-dialog"
import { Button } from "@/components/ui/button"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { ZonedDayAndTimeField } from "@/components/ui/zoned-time-field"
import type { AudienceChoices } from "@/lib/core/notices/queries/audience-choices"
import type { Audience, NoticeInput } from "@/lib/core/notices/schema"
import type { DryRun } from "@/lib/core/notices/store/rounds"
import type { Outcome } from "@/lib/kernel/outcome"
import { AudienceFields } from "./audience-fields"
import { DryRunButton } from "./dry-run-button"
import { MailLimitNote } from "./over-limit"
import { selectedForNotice } from "./selected-people"
import { SelectedReaders } from "./selected-readers"
import type { SendAction } from "./types"

const NOBODY: Audience = { everybody: false, categories: [], groupIds: [], meetingIds: [], participationIds: [] }

/** What an answer is about, beside the meetings. */
const EVENT = "event"
const aboutOf = (about: string) =>
  about === EVENT
    ? { meetingId: null, asksAbout: "EVENT" as const }
    : { meetingId: about || null, asksAbout: "NOTICE" as const }

/** The form for a notice: text, recipients, and whether and until when an answer is wanted. */
export function NoticeForm({
  choices,
  send,
  tryOut,
  isForSelected,
  preview,
}: {
  choices: AudienceChoices
  send: SendAction
  tryOut: (input: NoticeInput) => Promise<Outcome<DryRun>>
  /** It writes to the people who were selected in the table. */
  isForSelected: boolean
  /** Shows the mail beside the form. */
  preview: (input: NoticeInput) => ReactNode
}) {
  const t = useTranslations("notices")
  const router = useRouter()
  const [title, setTitle] = useState("")
  const [body, setBody] = useState("")
  const [about, setAbout] = useState("")
  const [audience, setAudience] = useState(NOBODY)
  const [wantsAnswer, setWants] = useState(!isForSelected)
  const [showsSelected, setShowsSelected] = useState(isForSelected)
  const [until, setUntil] = useState("")
  const { id: eventId, zone } = choices.event
  useEffect(() => {
    if (!isForSelected) return
    const participationIds = selectedForNotice(eventId)
    setAudience({ ...NOBODY, participationIds })
    setShowsSelected(participationIds.length > 0)
  }, [isForSelected, eventId])
  const action = useAction(send, {
    done: (sent) => t("new.done", sent),
    onDone: () => router.push(`/events/${eventId}/notices`),
  })
  const input = {
    eventId,
    title,
    body,
    audience,
    ...aboutOf(about),
    wantsAnswer,
    answerBy: wantsAnswer ? instantIn(zone, until) : null,
  }
  const ready = title.trim() !== "" && body.trim() !== ""
  return (
    <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-2">
      <form
        method="post"
        className="flex flex-col gap-4"
        onSubmit={(event) => {
          event.preventDefault()
          action.run(input)
        }}
      >
        <Panel padded>
          <div className="grid gap-3">
            <TextField
              label={t("new.subject")}
              value={title}
              required
              maxLength={120}
              onChange={(event) => setTitle(event.target.value)}
            />
            <TextAreaField
              label={t("new.body")}
              value={body}
              required
              rows={8}
              maxLength={8000}
              onChange={(event) => setBody(event.target.value)}
            />
            <SelectField label={t("new.about")} value={about} onChange={(event) => setAbout(event.target.value)}>
              <option value="">{t("new.noMeeting")}</option>
              <option value={EVENT}>{t("new.wholeEvent")}</option>
              {choices.meetings.map((meeting) => (
                <option key={meeting.id} value={meeting.id}>
                  {meeting.title} {meeting.when}
                </option>
              ))}
            </SelectField>
            <CheckField
              label={t("new.wantsAnswer")}
              checked={wantsAnswer}
              onChange={(event) => setWants(event.target.checked)}
            />
            {wantsAnswer ? (
              <ZonedDayAndTimeField
                dateAlone="endOfDay"
                zone={zone}
                label={t("new.answerBy")}
                value={until}
                onChange={(value) => setUntil(value)}
              />
            ) : null}
          </div>
        </Panel>
        <Panel title={t("new.to")} padded>
          {showsSelected ? (
            <SelectedReaders
              people={choices.people}
              ids={audience.participationIds}
              onChange={() => setShowsSelected(false)}
            />
          ) : (
            <AudienceFields choices={choices} audience={audience} onChange={setAudience} />
          )}
        </Panel>
        <MailLimitNote limit={choices.mailLimit} />
        <div className="flex gap-2">
          <Button type="submit" tone="primary" busy={action.busy} disabled={!ready}>
            {t("new.send")}
          </Button>
          <DryRunButton action={tryOut} input={input} disabled={!ready} />
        </div>
      </form>
      {preview(input)}
    </div>
  )
}
