"use client"

import { useTranslations } from "next-intl"
import { useEffect, useRef, useState } from "react"
import { WordsDialog } from "@/components/session/itinerary/words-dialog"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { Outcome } from "@/lib/kernel/outcome"

type Props = {
  versionId: string
  number: number
  /** It has been published already: nothing is sent, and what is wrong has to be corrected by a further change. */
  after: boolean
  confirm: (input: { versionId: string }) => Promise<Outcome<{ number: number; affected: number }>>
  giveBack: (input: { versionId: string; reason: string }) => Promise<Outcome<unknown>>
  checkAfter: (input: { versionId: string; wrong: string }) => Promise<Outcome<unknown>>
}

/** 核对无误 or 退回. It can be confirmed once the end of the change has been in view. */
export function CheckButtons({ versionId, number, after, confirm, giveBack, checkAfter }: Props) {
  const t = useTranslations("lateChange")
  const end = useRef<HTMLDivElement>(null)
  const [read, setRead] = useState(false)
  const [returning, setReturning] = useState(false)
  const publish = useAction(confirm, { done: (value) => t("check.published", value) })
  const back = useAction(giveBack, { done: t("check.returned"), onDone: () => setReturning(false) })
  const later = useAction(checkAfter, { done: t("check.after.done"), onDone: () => setReturning(false) })
  useEffect(() => {
    const seen = new IntersectionObserver((entries) => {
      if (entries.some((entry) => entry.isIntersecting)) setRead(true)
    })
    if (end.current) seen.observe(end.current)
    return () => seen.disconnect()
  }, [])
  return (
    <>
      <div ref={end} />
      <div className="sticky bottom-0 grid gap-2 border-line border-t bg-paper py-3">
        <Button
          tone="primary"
          className="min-h-12 text-[18px]"
          busy={publish.busy || later.busy}
          disabled={!read}
          onClick={() => (after ? later.run({ versionId, wrong: "" }) : publish.run({ versionId }))}
        >
          {!read ? t("check.read") : after ? t("check.after.confirm") : t("check.confirm", { number })}
        </Button>
        <Button className="min-h-11" onClick={() => setReturning(true)}>
          {t(after ? "check.after.wrong" : "check.giveBack")}
        </Button>
      </div>
      {returning ? (
        <WordsDialog
          title={t(after ? "check.after.wrong" : "check.giveBack")}
          label={t(after ? "check.after.wrongLabel" : "check.giveBackLabel")}
          confirm={t(after ? "check.after.wrong" : "check.giveBack")}
          busy={back.busy || later.busy}
          least={2}
          onClose={() => setReturning(false)}
          onConfirm={(reason) => (after ? later.run({ versionId, wrong: reason }) : back.run({ versionId, reason }))}
        />
      ) : null}
    </>
  )
}
