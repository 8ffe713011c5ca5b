"use client"

import { useTranslations } from "next-intl"
import { useToast } from "@/components/ui/toasts"
import { useList } from "@/components/ui/use-list"

/** Says that something is done, and whom no message reaches, so that somebody rings them. */
export function useDone(): (text: string, toCall: readonly string[]) => void {
  const t = useTranslations("cars")
  const tell = useToast()
  const list = useList()
  return (text, toCall) =>
    tell(toCall.length > 0 ? `${text} ${t("toCall", { names: list([...new Set(toCall)]) })}` : text)
}
