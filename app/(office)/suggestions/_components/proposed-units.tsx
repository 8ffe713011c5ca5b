"use client"

import { useTranslations } from "next-intl"
import { useId, useState } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, TextField } from "@/components/ui/field"
import { useAction } from "@/components/ui/use-action"
import type { UnitProposal } from "@/lib/deputies/suggestions/queries/similar"
import { planEachUnitAction, proposeUnitsAction } from "../actions"
import { NameList } from "./unit-fields"

type Props = { label: string; itemIds: string[]; units: readonly string[] }

/** Asks for the units that similar items went to, and lets a person confirm or change each. */
export function ProposedUnits({ label, itemIds, units }: Props) {
  const t = useTranslations("suggestions")
  const list = useId()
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
              <TextField
                name={`plans.${at}.unit`}
                label={title}
                hint={
                  because
                    ? t("handling.because", { year: String(because.year), title: because.title })
                    : t("handling.noPrecedent")
                }
                defaultValue={unit}
                list={list}
                maxLength={100}
                autoComplete="off"
              />
            </div>
          ))}
          <CheckField name="addsUnits" label={t("handling.addsUnits")} />
          <NameList id={list} names={units} />
        </ActionForm>
      </Dialog>
    </>
  )
}
