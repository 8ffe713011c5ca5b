"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button, LinkButton } from "@/components/ui/button"
import { ConfirmDialog, Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { CopiesToDestroy, type DisclosureLine } from "@/components/workflows/privacy/copies-to-destroy"
import type { PersonInput } from "@/lib/workflows/privacy/schema"
import { erasePersonAction } from "./actions"

/** Erases the person after a confirmation, then lists what has to be destroyed by hand. `lines`: what left the product. */
export function ErasePerson({
  target,
  name,
  lines,
}: {
  target: PersonInput
  name: string
  lines: readonly DisclosureLine[]
}) {
  const t = useTranslations("privacy.erase")
  const [asking, setAsking] = useState(false)
  const [pseudonym, setPseudonym] = useState<string | null>(null)
  const erasing = useAction(erasePersonAction, {
    onDone: (erased) => {
      setAsking(false)
      setPseudonym(erased.pseudonym)
    },
  })
  const back = `/events/${target.eventId}/people`
  return (
    <>
      <Button tone="danger" onClick={() => setAsking(true)}>
        {t("action")}
      </Button>
      <ConfirmDialog
        open={asking}
        onClose={() => setAsking(false)}
        danger
        busy={erasing.busy}
        title={t("title", { name })}
        confirm={t("confirm")}
        onConfirm={() => erasing.run(target)}
      >
        {t("lead")}
      </ConfirmDialog>
      <Dialog
        open={pseudonym !== null}
        onClose={() => window.location.assign(back)}
        title={t("done", { pseudonym: pseudonym ?? "" })}
      >
        {lines.length === 0 ? <p className="mt-0">{t("nothing")}</p> : <p className="mt-0">{t("destroy")}</p>}
        <CopiesToDestroy lines={lines} />
        <LinkButton href={back}>{t("back")}</LinkButton>
      </Dialog>
    </>
  )
}
