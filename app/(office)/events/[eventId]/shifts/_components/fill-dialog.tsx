"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { FillProposal } from "@/lib/session/shifts/rules/fill"
import type { RotaPage } from "@/lib/session/shifts/schema/page"
import { adoptFillAction, proposeFillAction } from "../actions"
import { useRotaWords } from "./use-rota-words"

const CAUSES = ["away", "speaking", "shift", "duty"] as const

function Proposal({ page, proposal: { added, open } }: { page: RotaPage; proposal: FillProposal }): ReactElement {
  const t = useTranslations("shifts")
  const locale = useLocale()
  const { shiftName, nameOf } = useRotaWords(page)
  const gains = groupedBy(added, ({ shiftId }) => shiftId)
  const gaps = new Map(open.map((gap) => [gap.shiftId, gap]))
  const whyOpen = ({ why }: FillProposal["open"][number]): string =>
    CAUSES.filter((cause) => why[cause] > 0)
      .map((cause) => t(`fill.why.${cause}`, { count: why[cause] }))
      .join(" · ") || t("fill.why.none")
  return (
    <>
      <p className="mt-0 font-semibold">{t("fill.added", { count: added.length })}</p>
      <ul className="m-0 list-none p-0 text-sm">
        {page.facts.shifts
          .filter(({ id }) => gains.has(id) || gaps.has(id))
          .map((shift) => {
            const gap = gaps.get(shift.id)
            return (
              <li key={shift.id} className="flex flex-wrap gap-x-4 border-line-2 border-t py-1.5">
                <span className="w-80 max-w-full text-ink-2">{shiftName(shift)}</span>
                <span className="min-w-0 flex-1 basis-48">
                  {listed(
                    (gains.get(shift.id) ?? []).map(({ participationId }) => nameOf(participationId)),
                    locale,
                  )}
                  {gap ? (
                    <span className="block text-amber">
                      ▲ {t("fill.open", { count: gap.places, why: whyOpen(gap) })}
                    </span>
                  ) : null}
                </span>
              </li>
            )
          })}
      </ul>
    </>
  )
}

/** Proposes helpers for the open places, and says why any stay open. */
export function FillDialog({ page }: { page: RotaPage }): ReactElement {
  const t = useTranslations("shifts.fill")
  const { eventId } = page
  const [proposal, setProposal] = useState<FillProposal | null>(null)
  const { run, busy } = useAction(proposeFillAction, { onDone: setProposal, previews: true })
  const close = (): void => setProposal(null)
  const adopt = proposal && proposal.added.length > 0 && (
    <ActionButton
      tone="primary"
      label={t("adopt")}
      action={adoptFillAction}
      input={{ eventId, seen: proposal.seen }}
      done={t("done")}
      onDone={close}
    />
  )
  return (
    <>
      <Button busy={busy} submits={false} onClick={() => run({ eventId })}>
        {t("button")}
      </Button>
      <Dialog wide open={proposal !== null} onClose={close} title={t("button")} lead={t("lead")} footer={adopt}>
        {proposal ? <Proposal {...{ page, proposal }} /> : null}
      </Dialog>
    </>
  )
}
