"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import type { FeedLinkDto } from "@/lib/core/accounts/schema/feeds"
import { CopyField } from "./copy-field"

type Props = { link: FeedLinkDto; origin: string; busy: boolean; onRevoke: () => void }

/** One link: its URL to copy, who created it when, and a button to revoke it after confirmation. */
export function FeedLine({ link, origin, busy, onRevoke }: Props) {
  const t = useTranslations("exchange.feeds")
  const [sure, setSure] = useState(false)
  const made = t("madeBy", { name: link.createdByName, day: link.createdAt.slice(0, 10) })
  return (
    <li className="flex flex-wrap items-end gap-2 border-line border-t px-4 py-2.5 first:border-t-0">
      {link.path === null ? (
        <div className="min-w-64 flex-1 text-[14px]">
          <p className="m-0 text-ink-2">{made}</p>
          <p className="m-0">{t("cannotShow")}</p>
        </div>
      ) : (
        <CopyField label={made} value={`${origin}${link.path}`} />
      )}
      {sure ? (
        <>
          <Button size="sm" tone="primary" busy={busy} onClick={onRevoke}>
            {t("revokeSure")}
          </Button>
          <Button size="sm" onClick={() => setSure(false)}>
            {t("keep")}
          </Button>
        </>
      ) : (
        <Button size="sm" onClick={() => setSure(true)}>
          {t("revoke")}
        </Button>
      )}
    </li>
  )
}
