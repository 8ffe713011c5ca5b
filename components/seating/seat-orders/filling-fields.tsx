"use client"

import { useParams } from "next/navigation"
import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { SelectField } from "@/components/ui/field"
import { Link } from "@/components/ui/link"
import type { SeatingSettings } from "@/lib/seating/schema"
import { DEPUTY_LAYOUTS, FILLING_ORDERS } from "@/lib/seating/schema/orders"
import { FillingSketch } from "./filling-sketch"

/** How delegations are placed, and the filling order within a delegation and in the other zones. */
export function FillingFields({
  value,
  onChange,
}: {
  value: SeatingSettings
  onChange: (change: Partial<SeatingSettings>) => void
}) {
  const t = useTranslations("orders")
  const assembly = useAssembly()
  const { eventId } = useParams<{ eventId: string }>()
  const walk = (key: "insideOrder" | "zoneOrder") => (
    <div className="flex items-end gap-3 sm:col-span-2">
      <SelectField
        className="flex-1"
        label={t(`fields.${key}`, { assembly })}
        value={value[key]}
        onChange={(event) => {
          const order = FILLING_ORDERS.find((candidate) => candidate === event.target.value)
          if (order) onChange({ [key]: order })
        }}
      >
        {FILLING_ORDERS.map((order) => (
          <option key={order} value={order}>
            {t(`filling.${order}`)}
          </option>
        ))}
      </SelectField>
      <FillingSketch order={value[key]} label={t("fields.sample", { name: t(`filling.${value[key]}`) })} />
    </div>
  )
  return (
    <>
      <SelectField
        label={t("fields.deputyLayout.label", { assembly })}
        value={value.deputyLayout}
        onChange={(event) => {
          const layout = DEPUTY_LAYOUTS.find((candidate) => candidate === event.target.value)
          if (layout) onChange({ deputyLayout: layout })
        }}
      >
        {DEPUTY_LAYOUTS.map((layout) => (
          <option key={layout} value={layout}>
            {t(`fields.deputyLayout.${layout}`, { assembly })}
          </option>
        ))}
      </SelectField>
      <p className="m-0 self-end pb-1.5 text-[14px]">
        <Link href={`/events/${eventId}/seating/orders`} target="_blank" className="text-blue underline">
          {t("fields.look")}
        </Link>
      </p>
      {walk("insideOrder")}
      {walk("zoneOrder")}
    </>
  )
}
