"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useToCall } from "@/components/core/notices/telling"
import { ActionButton } from "@/components/ui/action-form"
import type { AllocationScope } from "@/lib/logistics/lodging/schema/inputs"
import { useWaysBack } from "../_components/ways-back"
import { adoptAllocationAction } from "../actions"

/** Adopts the proposal and returns to the floor plan, where it can be taken back. */
export function AdoptButton(input: { eventId: string; scope: AllocationScope; seen: string }) {
  const t = useTranslations("lodging")
  const sayToCall = useToCall()
  const router = useRouter()
  const [, setStack] = useWaysBack()
  return (
    <ActionButton
      tone="primary"
      label={t("proposal.adopt")}
      action={adoptAllocationAction}
      input={input}
      onDone={({ back, toCall }) => {
        sayToCall({ toCall })
        setStack((earlier) => [...earlier, back])
        router.replace(`/events/${input.eventId}/lodging`)
      }}
    />
  )
}
