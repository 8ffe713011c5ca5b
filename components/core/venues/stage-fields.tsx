"use client"

import { useTranslations } from "next-intl"
import { CheckField, SelectField } from "@/components/ui/field"
import { Panel } from "@/components/ui/panel"
import type { MakeKey } from "@/lib/core/venues/rules/edit/parts"
import { withoutSeats } from "@/lib/core/venues/rules/edit/rows"
import type { HallStage } from "@/lib/core/venues/schema"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { PartFields } from "./section-fields"

const LECTERNS = ["right", "left", "center", "none"] as const

/** The stage: whether there is one, its rows (row 1 is nearest to the audience) and the position of the lectern. */
export function StageFields({
  stage,
  rowLabels,
  makeKey,
  onChange,
}: {
  stage: HallStage | undefined
  rowLabels: readonly string[]
  makeKey: MakeKey
  onChange: (stage: HallStage | undefined, tag?: string) => void
}) {
  const t = useTranslations("venues")
  const fresh = (): HallStage => ({
    name: t(isCongressOffice() ? "hall.stage" : "hall.topTable"),
    rows: [{ label: "1", blocks: [17], key: makeKey() }],
    lectern: "right",
    numbering: { scheme: "left-to-right" },
  })
  const toggle = (
    <CheckField
      label={t("hall.hasStage")}
      checked={stage !== undefined}
      onChange={(event) => onChange(event.target.checked ? fresh() : undefined)}
    />
  )
  return (
    <Panel title={t(isCongressOffice() ? "hall.stage" : "hall.topTable")} padded>
      {stage ? (
        <div className="flex flex-col gap-3">
          <div className="flex flex-wrap items-end justify-between gap-3">
            {toggle}
            <SelectField
              label={t("hall.lectern")}
              value={stage.lectern ?? "none"}
              className="w-60"
              onChange={(event) =>
                onChange({ ...stage, lectern: LECTERNS.find((place) => place === event.target.value) ?? "none" })
              }
            >
              {LECTERNS.map((place) => (
                <option key={place} value={place}>
                  {t(`hall.lecterns.${place}`)}
                </option>
              ))}
            </SelectField>
          </div>
          <PartFields
            part={stage}
            rowLabels={rowLabels}
            isStage
            makeKey={makeKey}
            onChange={onChange}
            before={
              <CheckField
                label={t("hall.stageHasSeats")}
                checked={stage.rows.length > 0}
                onChange={(event) =>
                  onChange(event.target.checked ? { ...stage, rows: fresh().rows } : withoutSeats(stage))
                }
              />
            }
          />
        </div>
      ) : (
        toggle
      )}
    </Panel>
  )
}
