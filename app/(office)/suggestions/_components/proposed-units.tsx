"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { useAction } from "@/components/ui/use-action"
import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import type { UnitProposal } from "@/lib/deputies/suggestions/queries/similar"
import { planEachUnitAction, proposeUnitsAction } from "../actions"

type Props = { label: string; itemIds: string[]; units: readonly Candidate[] }

/** Asks for the units that similar items went to, and lets a person confirm or change each. */
export function ProposedUnits({ label, itemIds, units }: Props) {
  const t = useTranslations("suggestions")
  const [proposals, setProposals] = useState<UnitProposal[] | null>(null)
  const { run, busy } = useAction(proposeUnitsAction, { onDone: setProposals, previews: true })
  const close = () => setProposals(null)
  return (
    <>
      <Button size="sm" busy={busy} onClick={() => run({ itemIds })}>
        {label}
      </Button>
      <Dialog wide open={proposals !== null} onClose={close} title={label} lead={t("steps.recommend.lead")}>
        <ActionForm
          action={planEachUnitAction}
          fixed={{}}
          submit={t("steps.plan.label")}
          done={t("saved")}
          onDone={close}
        >
          {proposals?.map(({ itemId, title, unit, because }, at) => (
            <div key={itemId}>
              <input type="hidden" name={`plans.${at}.itemId`} value={itemId} />
              <Picker
                name={`plans.${at}.unit`}
                newName={`plans.${at}.unit`}
                newFlag="addsUnits"
                label={title}
                hint={
                  because
                    ? t("handling.because", { year: String(because.year), title: because.title })
                    : t("handling.noPrecedent")
                }
                from={units}
                given={candidatesNamed([unit])}
              />
            </div>
          ))}
        </ActionForm>
      </Dialog>
    </>
  )
}
