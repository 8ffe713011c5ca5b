"use client"

import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { SelectField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import type { HallPreview } from "@/lib/workflows/start/queries/files"
import { placeHallFileAction, previewHallFileAction } from "../../events/[eventId]/start/actions"
import type { Job } from "./use-imports"

type Props = { job: Job; onDone: (leftOut: number) => void }

/** Asks to which room a hall belongs, and says what of its file was not read. */
export function HallQuestion({ job: { file, sheets }, onDone }: Props) {
  const t = useTranslations("start.hall")
  const words = useRefusalWords()
  const list = useList()
  const [sheet = 0] = sheets
  const [hall, setHall] = useState<HallPreview | null>(null)
  const preview = useAction(previewHallFileAction, { onDone: setHall, quiet: true, previews: true })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the file is read once
  useEffect(() => void preview.run({ file, sheet }), [])
  if (preview.refusal) return <Callout tone="seal" title={words(preview.refusal)} />
  if (!hall) return null
  const { name, seats, notes, unread, rooms, roomId } = hall
  return (
    <Panel title={t("title", { name, seats })} padded>
      {notes.map(words).map((note) => (
        <p key={note} className="mt-0 text-amber">
          {note}
        </p>
      ))}
      {unread.length > 0 ? (
        <p className="mt-0 text-amber">{t("unread", { count: unread.length, cells: list(unread.slice(0, 10)) })}</p>
      ) : null}
      {rooms.length === 0 ? (
        <p className="m-0">{t("noRooms")}</p>
      ) : (
        <ActionForm action={placeHallFileAction} fixed={{ file, sheet }} submit={t("save")} onDone={() => onDone(0)}>
          <SelectField name="roomId" label={t("room")} defaultValue={roomId ?? ""} required className="max-w-md">
            <option value="">{t("pick")}</option>
            {rooms.map(({ id, title, hasHall }) => (
              <option key={id} value={id}>
                {hasHall ? t("replaces", { title }) : title}
              </option>
            ))}
          </SelectField>
        </ActionForm>
      )}
    </Panel>
  )
}
