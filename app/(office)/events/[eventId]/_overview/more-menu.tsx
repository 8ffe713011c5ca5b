"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Menu } from "@/components/ui/menu"

const PAGES = ["start", "meetings", "materials", "readiness", "history"] as const

/** The pages of an ordinary event that its menu leaves out. */
export function MoreMenu({ base }: { base: string }): ReactElement {
  const t = useTranslations("overview.jobs.more")
  const router = useRouter()
  const entries = PAGES.map((page) => ({ label: t(page), onSelect: () => router.push(`${base}/${page}`) }))
  return <Menu label={`${t("label")} ▾`} ariaLabel={t("label")} entries={entries} />
}
