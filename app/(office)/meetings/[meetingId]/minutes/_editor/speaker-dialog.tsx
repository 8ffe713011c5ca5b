"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { PickBox } from "@/components/ui/pick-box"
import { forgetTypedWork } from "@/components/ui/typed-work"
import type { Speaker } from "@/lib/follow-up/minutes/rules/speakers"

const OFFERED = 12

/** Picks a name from the event's list, which is on the page, so it works without a network. */
export function SpeakerButton({ people, onPick }: { people: readonly Speaker[]; onPick: (name: string) => void }) {
  const t = useTranslations("minutes")
  const [open, setOpen] = useState(false)
  const find = (query: string) =>
    people
      .filter(({ name }) => name.includes(query))
      .sort((a, b) => Number(b.isNear) - Number(a.isNear))
      .slice(0, OFFERED)
      .map(({ id, name, isNear }) => ({ id, text: name, aside: isNear ? "" : t("editor.notCalled") }))
  const pick = (id: string): void => {
    forgetTypedWork(document.querySelector("[role=dialog]"))
    setOpen(false)
    const name = people.find((person) => person.id === id)?.name
    // The dialog first gives the focus back to its button.
    if (name) setTimeout(onPick, 50, name)
  }
  return (
    <>
      <Button size="sm" onMouseDown={(event) => event.preventDefault()} onClick={() => setOpen(true)}>
        {t("editor.speaker")}
      </Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={t("editor.speaker")} lead={t("editor.speakerLead")}>
        <div className="min-h-64">
          <PickBox
            label={t("editor.speakerName")}
            placeholder=""
            chosen={[]}
            find={find}
            none={t("editor.nobody")}
            takeOut={String}
            onAdd={pick}
            onRemove={pick}
          />
        </div>
      </Dialog>
    </>
  )
}
