"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useAction } from "@/components/ui/use-action"
import { reportChangeAction } from "../actions"

/** Saves a late change, and opens its review. Before the first version there is none, so it opens the record. */
export function useReport(options: { quiet?: boolean } = {}) {
  const t = useTranslations("lateChange")
  const router = useRouter()
  return useAction(reportChangeAction, {
    ...options,
    done: ({ isPublished }) => t(isPublished ? "saved" : "confirmed"),
    onDone: ({ eventId, changeId, isPublished }) => {
      router.push(`/events/${eventId}/${isPublished ? `publish?only=${changeId}` : `change/${changeId}`}`)
      // Navigation keeps the layout, with its bar and the event's days.
      router.refresh()
    },
  })
}
