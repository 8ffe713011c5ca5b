"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useToCall } from "@/components/core/notices/telling"
import { ActionButton } from "@/components/ui/action-form"
import type { AllocationScope } from "@/lib/logistics/lodging/schema/inputs"
import { adoptAllocationAction } from "../actions"

/** Adopts the proposal and returns to the floor plan, where it can be taken back. */
export function AdoptButton(input: { eventId: string; scope: AllocationScope; seen: string }) {
  const t = useTranslations("lodging")
  const sayToCall = useToCall()
  const router = useRouter()
  return (
    <ActionButton
      tone="primary"
      label={t("proposal.adopt")}
      action={adoptAllocationAction}
      input={input}
      onDone={({ toCall }) => {
        sayToCall({ toCall })
        router.replace(`/events/${input.eventId}/lodging`)
      }}
    />
  )
}
