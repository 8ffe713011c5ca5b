"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { forgetTypedWork } from "@/components/ui/typed-work"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import type { SearchableSpeaker } from "@/lib/follow-up/minutes/rules/speakers"

/** Picks a name from the event's list, which is on the page, so it works without a network. */
export function SpeakerButton({
  people,
  onPick,
}: {
  people: readonly SearchableSpeaker[]
  onPick: (name: string) => void
}) {
  const t = useTranslations("minutes")
  const [open, setOpen] = useState(false)
  const offered = (): Candidate[] =>
    [...people]
      .sort((a, b) => Number(b.isNear) - Number(a.isNear))
      .map(({ id, name, isNear, searchKey }) => ({ id, name, searchKey, unit: isNear ? "" : t("editor.notCalled") }))
  const pick = ([person]: Candidate[]): void => {
    forgetTypedWork(document.querySelector("[role=dialog]"))
    setOpen(false)
    // The dialog first gives the focus back to its button.
    if (person) setTimeout(onPick, 50, person.name)
  }
  return (
    <>
      <Button size="sm" onMouseDown={(event) => event.preventDefault()} onClick={() => setOpen(true)}>
        {t("editor.speaker")}
      </Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={t("editor.speaker")} lead={t("editor.speakerLead")}>
        <Picker label={t("editor.speakerName")} from={open ? offered() : []} value={[]} onChange={pick} />
      </Dialog>
    </>
  )
}
