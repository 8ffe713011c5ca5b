import { useTranslations } from "next-intl"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { FileLink } from "@/components/ui/file-link"
import { MATERIAL_STATES, type Material } from "@/lib/day/materials/schema"
import type { MATERIAL_SHEETS } from "@/lib/day/materials/schema/inputs"
import { materialStateAction } from "./actions"

export const versionInput = ({ eventId, id, version }: Material) => ({ eventId, materialId: id, version })

export const sheetAddress = (eventId: string, input: Record<string, string>): string =>
  `/api/events/${eventId}/documents/materials?${new URLSearchParams(input)}`

type SheetLinksProps = {
  eventId: string
  kinds: readonly (typeof MATERIAL_SHEETS)[number][]
  about: Record<string, string>
}

export function SheetLinks({ eventId, kinds, about }: SheetLinksProps) {
  const t = useTranslations("materials")
  return kinds.map((kind) => (
    <FileLink key={kind} size="sm" href={sheetAddress(eventId, { ...about, kind })}>
      {t(`sheets.${kind}`)}
    </FileLink>
  ))
}

export function StateBadge({ material: { state } }: { material: Material }) {
  const t = useTranslations("materials")
  return (
    <Badge mark tone={state === "handedOut" ? "pine" : state === "draft" ? "neutral" : "blue"}>
      {t(`states.${state}`)}
    </Badge>
  )
}

/** One that is not printed has no such state. */
export const statesOf = ({ form }: Material) =>
  MATERIAL_STATES.filter((state) => state !== "printed" || form !== "screen")

/** Takes a paper to its next state. Numbered copies are handed out one by one, on the paper's own page. */
export function NextStep({ material, about }: { material: Material; about?: string }) {
  const t = useTranslations("materials")
  const state = statesOf(material).find(
    (next) => MATERIAL_STATES.indexOf(next) > MATERIAL_STATES.indexOf(material.state),
  )
  if (!state || state === "draft" || (state === "handedOut" && material.form === "numbered")) return null
  return (
    <ActionButton
      size={about ? "sm" : "md"}
      tone={about ? "plain" : "primary"}
      label={t(`steps.${state}`)}
      about={about}
      action={materialStateAction}
      input={{ ...versionInput(material), state }}
    />
  )
}
