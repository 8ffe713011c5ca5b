"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, type ReactElement, useState } from "react"
import { Button } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import { giveNameAction } from "./actions"

type Props = { eventId: string; participationId: string; unit: string; replaces: string }

/** Takes the name for a unit's place with Enter. */
export function NameField({ unit, ...place }: Props): ReactElement {
  const t = useTranslations("placeholders")
  const [text, setText] = useState("")
  const { run, busy } = useAction(giveNameAction, { done: t("saved"), onDone: () => setText("") })
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    if (!busy) void run({ ...place, text })
  }
  return (
    <form method="post" onSubmit={submit} className="flex min-w-0 flex-1 basis-64 items-center gap-2">
      <TextField
        hideLabel
        required
        name="text"
        autoComplete="off"
        maxLength={200}
        className="min-w-0 flex-1"
        label={t("nameFor", { unit })}
        placeholder={t("example")}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit" size="sm" busy={busy}>
        {t(place.replaces ? "replace" : "enter")}
      </Button>
    </form>
  )
}
