import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Link } from "@/components/ui/link"
import { More } from "@/components/ui/more"

const PAGES = ["start", "meetings", "materials", "readiness", "history"] as const

/** The pages of an ordinary event that its menu leaves out. */
export function MoreMenu({ base }: { base: string }): ReactElement {
  const t = useTranslations("overview.jobs.more")
  return (
    <More>
      {PAGES.map((page) => (
        <Link key={page} href={`${base}/${page}`}>
          {t(page)}
        </Link>
      ))}
    </More>
  )
}
