"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactElement, type ReactNode, useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { SelectField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { Callout, Panel } from "@/components/ui/panel"
import { textIn } from "@/lib/kernel/worded"
import type { CorrectionReview } from "@/lib/workflows/editing/store/review-correction"
import { MessagesPanel } from "../../events/[eventId]/publish/_components/messages-panel"
import { SeriesProgress } from "../series-progress"

export type ReviewDialogProps = {
  review: CorrectionReview
  busy: boolean
  /** Asks for the messages to people of this name. */
  onReader: (name: string) => void
  tasksTo: string
  onHeir: (id: string) => void
  onConfirm: () => void
  onClose: () => void
}

const Lines = ({ title, lines }: { title: string; lines: readonly string[] }): ReactNode =>
  lines.length === 0 ? null : (
    <Panel title={title}>
      <ul className="m-0 list-none p-0">
        {lines.map((line) => (
          <li key={line} className="break-words border-line-2 border-b px-4 py-2 last:border-b-0">
            {line}
          </li>
        ))}
      </ul>
    </Panel>
  )

/** The review of a single meeting's edit: what changes, what follows, and the words that people will read. */
export function ReviewDialog({
  review,
  busy,
  onReader,
  tasksTo,
  onHeir,
  onConfirm,
  onClose,
  dates,
}: ReviewDialogProps & { dates: number }): ReactElement {
  const t = useTranslations("review")
  const own = useTranslations("smallMeetings.review")
  const locale = useLocale()
  const [name, setName] = useState("")
  const { changes, consequences, messages, checkerName, waitsForRoom, leftTasks, heirs } = review
  const work = new Set(consequences.flatMap(({ lines }) => lines.map((line) => textIn(line, locale))))
  return (
    <Dialog
      open
      title={t("title")}
      onClose={onClose}
      footer={
        <>
          {busy && dates > 0 ? <SeriesProgress /> : null}
          <Button onClick={onClose}>{own("back")}</Button>
          <Button tone="primary" busy={busy} onClick={onConfirm}>
            {checkerName ? own("toChecker", { name: checkerName }) : own("confirm", { count: messages.people })}
          </Button>
        </>
      }
    >
      <div className="flex flex-col gap-4">
        {waitsForRoom ? <Callout tone="amber" title={own("waitsForRoom")} /> : null}
        <Lines title={t("changes")} lines={dates > 0 ? [...changes, own("dates", { count: dates })] : changes} />
        <Lines title={own("leftTasks")} lines={leftTasks} />
        {leftTasks.length > 0 ? (
          <SelectField label={own("tasksTo")} value={tasksTo} onChange={(event) => onHeir(event.target.value)}>
            <option value="">{own("tasksStay")}</option>
            {namedOptions(heirs)}
          </SelectField>
        ) : null}
        <Lines title={t("work")} lines={[...work]} />
        <MessagesPanel
          messages={messages}
          instead=""
          name={name}
          onName={(typed) => {
            setName(typed)
            onReader(typed)
          }}
        />
      </div>
    </Dialog>
  )
}
