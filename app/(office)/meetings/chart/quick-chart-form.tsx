"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useMemo, useState } from "react"
import { px } from "@/components/seating/seat-map/scale"
import { SeatMap } from "@/components/seating/seat-map/seat-map"
import { Button } from "@/components/ui/button"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { Callout, Panel } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { saveFile } from "@/components/ui/save-file"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { LONGEST_TOP_TABLE } from "@/lib/seating/rules/top-table"
import type { QuickSeating } from "@/lib/workflows/small-meetings/rules/quick-chart"
import {
  MAX_QUICK_PEOPLE,
  QUICK_LAYOUTS,
  type QuickChartInput,
  quickChartInput,
  TABLE_SIZES,
} from "@/lib/workflows/small-meetings/schema/quick-chart"
import { usePreview } from "../_form/use-preview"
import { previewQuickChartAction, printQuickChartAction } from "./actions"

const ROSTRUM_SIZES = Array.from({ length: LONGEST_TOP_TABLE }, (_, index) => index + 1)
const MAX_ZOOM = 2.5

function Chart({ seating: { hall, assignments }, title }: { seating: QuickSeating; title: string }): ReactElement {
  const geometry = useMemo(() => hallGeometry(hall), [hall])
  const seats = Object.fromEntries(
    assignments.map(({ seatId, person }) => [seatId, { text: person.name, groupIndex: null }]),
  )
  return (
    <div className="mx-auto" style={{ maxWidth: px(geometry.width) * MAX_ZOOM }}>
      <SeatMap geometry={geometry} seats={seats} title={title} />
    </div>
  )
}

export function QuickChartForm(): ReactElement {
  const t = useTranslations("smallMeetings.quick")
  const list = useList()
  const refusalWords = useRefusalWords()
  const [form, setForm] = useState(() => quickChartInput.parse({}))
  const change = (patch: Partial<QuickChartInput>): void => setForm({ ...form, ...patch })
  const { preview, refusal } = usePreview(previewQuickChartAction, { ...form, title: "" })
  const print = useAction(printQuickChartAction, {
    onDone: ({ fileName, base64 }) =>
      saveFile(
        fileName,
        new Blob([Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))], { type: "application/pdf" }),
      ),
  })
  const seating = refusal ? null : preview?.seating
  const isFacing = form.layout === "facing"
  const countField = (name: "onRostrum" | "perTable", sizes: readonly number[]): ReactElement => (
    <SelectField label={t(name)} value={form[name]} onChange={({ target }) => change({ [name]: Number(target.value) })}>
      {sizes.map((size) => (
        <option key={size}>{size}</option>
      ))}
    </SelectField>
  )
  return (
    <div className="grid items-start gap-4 lg:grid-cols-[340px_minmax(0,1fr)]">
      <Panel padded>
        <form
          className="grid gap-3"
          onSubmit={(event) => {
            event.preventDefault()
            void print.run(form)
          }}
        >
          <TextAreaField
            label={t(isFacing ? "hosts" : "names")}
            hint={t("namesHint", { most: MAX_QUICK_PEOPLE })}
            rows={isFacing ? 6 : 12}
            autoFocus
            value={form.names}
            error={refusal ? refusalWords(refusal) : undefined}
            onChange={({ target }) => change({ names: target.value })}
          />
          {isFacing || form.visitors !== "" ? (
            <TextAreaField
              label={t("visitors")}
              rows={6}
              value={form.visitors}
              onChange={({ target }) => change({ visitors: target.value })}
            />
          ) : null}
          <SelectField
            label={t("layout")}
            value={form.layout}
            onChange={({ target }) => change({ layout: quickChartInput.shape.layout.parse(target.value) })}
          >
            {QUICK_LAYOUTS.map((layout) => (
              <option key={layout} value={layout}>
                {t(`layouts.${layout}`)}
              </option>
            ))}
          </SelectField>
          {form.layout === "topTable" ? countField("onRostrum", ROSTRUM_SIZES) : null}
          {form.layout === "round" ? countField("perTable", TABLE_SIZES) : null}
          <TextField
            label={t("heading")}
            maxLength={120}
            value={form.title}
            onChange={({ target }) => change({ title: target.value })}
          />
          <Button type="submit" tone="primary" busy={print.busy} disabled={!seating}>
            {t("download")}
          </Button>
        </form>
      </Panel>
      <div className="grid min-w-0 gap-3">
        {(["unread", "away", "repeated"] as const).map((note) =>
          preview && preview[note].length > 0 ? (
            <Callout key={note} tone="amber">
              {t(`notes.${note}`, { names: list(preview[note]) })}
            </Callout>
          ) : null,
        )}
        <Panel padded>
          <p role="status" className="m-0 text-ink-2 text-sm">
            {seating ? t("seated", { count: seating.roster.length }) : t("empty")}
          </p>
          {seating ? <Chart seating={seating} title={t(`layouts.${form.layout}`)} /> : null}
        </Panel>
      </div>
    </div>
  )
}
