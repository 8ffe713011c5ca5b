"use client"

import { useRouter } from "next/navigation"
import { ActionButton } from "@/components/ui/action-form"
import { stepMinutesAction } from "../actions"

/** Opens issued minutes for a correction, and leads to their text at `path`. */
export function CorrectButton({ label, meetingId, path }: { label: string; meetingId: string; path: string }) {
  const router = useRouter()
  return (
    <ActionButton
      label={label}
      action={stepMinutesAction}
      input={{ meetingId, step: "correct" }}
      onDone={() => router.push(path)}
    />
  )
}
