"use client"

import { useTranslations } from "next-intl"
import { Button, LinkButton } from "./button"

/** Links to the previous and next page of a list. `address`: its URL without a page. */
export function Pager({ page, pages, address }: { page: number; pages: number; address: string }) {
  const t = useTranslations("shell.pager")
  if (pages < 2) return null
  const turn = (label: string, to: number, possible: boolean) =>
    possible ? (
      <LinkButton size="sm" href={`${address}${address.includes("?") ? "&" : "?"}page=${to}`} scroll={false}>
        {label}
      </LinkButton>
    ) : (
      <Button size="sm" disabled>
        {label}
      </Button>
    )
  return (
    <nav aria-label={t("pages")} className="ml-auto flex items-center gap-2">
      {turn(t("earlier"), page - 1, page > 1)}
      {t("page", { page, pages })}
      {turn(t("later"), page + 1, page < pages)}
    </nav>
  )
}
