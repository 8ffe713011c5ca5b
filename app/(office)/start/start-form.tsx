"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { Button } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { FilesDrop } from "@/components/workflows/start/files-drop"
import { handOver } from "@/components/workflows/start/hand-over"
import { type DroppedFile, useDroppedFiles } from "@/components/workflows/start/use-dropped-files"
import type { EventDetails } from "@/lib/core/events/schema"
import { isCongressOffice, officeZone } from "@/lib/kernel/office-profile"
import { venueIn } from "@/lib/workflows/start/rules/imports"
import { fullestTitle } from "@/lib/workflows/start/rules/title"
import { EventFields, readEventFields } from "../events/(list)/event-fields"
import { createSessionAction, recogniseFileAction } from "./actions"

/** The fullest name that the files give, and the days of all their meetings. */
function proposalOf(files: readonly DroppedFile[]): EventDetails {
  const schedules = files.filter(({ parts }) => parts.some(({ kind }) => kind === "schedule"))
  const days = schedules.flatMap((file) => (file.days ? [file.days.startsOn, file.days.endsOn] : [])).sort()
  return {
    title: fullestTitle(files.map(({ title }) => title)),
    shortTitle: "",
    startsOn: days[0] ?? "",
    endsOn: days[days.length - 1] ?? "",
    zone: officeZone(),
  }
}

/** The files of a session and the event that they suggest. Its guided page imports them. */
export function StartForm() {
  const t = useTranslations("start")
  const words = useRefusalWords()
  const router = useRouter()
  const dropped = useDroppedFiles(recogniseFileAction)
  const [created, setCreated] = useState(false)
  const [venueText, setVenueText] = useState("")
  const venue = venueIn(venueText)
  // Further files renew the proposal only until the user types.
  const [typedInto, setTypedInto] = useState<string | null>(null)
  const proposal = proposalOf(dropped.files)
  const shown = typedInto ?? JSON.stringify(proposal)
  const { run, busy, refusal } = useAction(createSessionAction, {
    quiet: true,
    onDone: ({ eventId }) => {
      setCreated(true)
      handOver(eventId, { files: dropped.files, venue: venue?.name })
      router.push(`/events/${eventId}/start`)
    },
  })
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    void run({ ...readEventFields(new FormData(event.currentTarget)), venue })
  }
  return (
    <div className="flex flex-col gap-4">
      <Panel title={t("files.title")} aside={dropped.files.length > 0 ? t("files.check") : null} padded>
        <FilesDrop dropped={dropped} first />
      </Panel>
      {dropped.hasLists || typedInto !== null ? (
        <Panel title={t("event.title")} aside={t("event.lead")} padded>
          <form method="post" onSubmit={submit} onInput={() => setTypedInto(shown)} className="grid gap-4">
            <EventFields key={shown} event={proposal} isNew />
            {isCongressOffice() ? null : (
              <TextField
                label={t("event.venue")}
                hint={t("event.venueHint")}
                maxLength={180}
                value={venueText}
                onChange={({ target }) => setVenueText(target.value)}
              />
            )}
            {refusal ? <Callout tone="seal" title={words(refusal)} /> : null}
            <div>
              <Button type="submit" tone="primary" busy={busy || created || dropped.reading !== null}>
                {t("event.create")}
              </Button>
            </div>
          </form>
        </Panel>
      ) : null}
    </div>
  )
}
