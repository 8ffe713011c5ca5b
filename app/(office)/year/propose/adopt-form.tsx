"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { adoptYearAction } from "../actions"

/** Takes the ticked lines into the plan, and opens the year. */
export function AdoptForm({ year, back, children }: { year: number; back: string; children: ReactNode }) {
  const t = useTranslations("year")
  const router = useRouter()
  return (
    <ActionForm
      action={adoptYearAction}
      fixed={{ year }}
      submit={t("adopt")}
      done={t("adoptedLines")}
      onDone={() => router.push(back)}
    >
      {children}
    </ActionForm>
  )
}
