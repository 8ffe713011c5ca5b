"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { useAction } from "@/components/ui/use-action"
import type { CheckerChoice } from "@/lib/core/events/schema/checker"
import { PublishDialog } from "./publish-dialog"
import type { PublishActions } from "./publish-types"
import { SendToCheckDialog } from "./send-to-check-dialog"
import { WordsDialog } from "./words-dialog"

type Props = {
  eventId: string
  zone: string
  open: { id: string; status: "PROPOSED" | "CHECKED" } | null
  nextNumber: number
  affected: number
  blockers: number
  mayRun: boolean
  mayCheck: boolean
  checkers: readonly CheckerChoice[]
  actions: PublishActions
}

/** The steps this user can take now. The most advanced one is the primary button. */
export function PublishButtons(props: Props) {
  const { eventId, open, nextNumber, blockers, mayRun, mayCheck, actions } = props
  const t = useTranslations("publishing")
  const [dialog, setDialog] = useState<"propose" | "return" | "publish" | null>(null)
  const close = () => setDialog(null)
  const propose = useAction(actions.propose, { done: t("proposed"), onDone: close })
  const check = useAction(actions.check, { done: t("checked") })
  const giveBack = useAction(actions.giveBack, { done: t("returned"), onDone: close })
  const withdraw = useAction(actions.withdraw, { done: t("withdrawn") })
  const versionId = open?.id ?? ""
  return (
    <>
      {mayRun && open ? (
        <Button busy={withdraw.busy} onClick={() => withdraw.run({ versionId })}>
          {t("withdraw")}
        </Button>
      ) : null}
      {mayCheck && open ? <Button onClick={() => setDialog("return")}>{t("return")}</Button> : null}
      {mayCheck && open?.status === "PROPOSED" ? (
        <Button tone="primary" busy={check.busy} onClick={() => check.run({ versionId })}>
          {t("check")}
        </Button>
      ) : null}
      {mayRun && !open ? (
        <Button tone="primary" disabled={blockers > 0} onClick={() => setDialog("propose")}>
          {t("propose")}
        </Button>
      ) : null}
      {mayRun && open?.status === "CHECKED" ? (
        <Button tone="primary" onClick={() => setDialog("publish")}>
          {t("publish", { number: nextNumber })}
        </Button>
      ) : null}
      {dialog === "propose" ? (
        <SendToCheckDialog
          title={t("proposeTitle")}
          lead={t("proposeLead")}
          label={t("note")}
          confirm={t("propose")}
          busy={propose.busy}
          checkers={props.checkers}
          onClose={close}
          onConfirm={(sent) => propose.run({ eventId, ...sent })}
        />
      ) : null}
      {dialog === "return" ? (
        <WordsDialog
          title={t("returnTitle")}
          label={t("returnReason")}
          confirm={t("return")}
          busy={giveBack.busy}
          least={2}
          onClose={close}
          onConfirm={(reason) => giveBack.run({ versionId, reason })}
        />
      ) : null}
      {dialog === "publish" ? <PublishDialog {...props} versionId={versionId} onClose={close} /> : null}
    </>
  )
}
