"use client"

import { usePathname } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactNode, useEffect, useState } from "react"
import { LinkButton } from "@/components/ui/button"
import { useBackground } from "@/components/ui/use-background"
import type { UnpublishedCount } from "@/lib/workflows/review/queries/changes"

/** Grows when the page has sent a server action, which is a request to its own address, or when the user comes back to it. */
function useActivity(): number {
  const [count, setCount] = useState(0)
  useEffect(() => {
    const add = (): void => setCount((last) => last + 1)
    const observer = new PerformanceObserver((list) => {
      if (list.getEntries().some(({ name }) => name.split("#")[0] === location.href.split("#")[0])) add()
    })
    observer.observe({ type: "resource" })
    window.addEventListener("focus", add)
    return () => {
      observer.disconnect()
      window.removeEventListener("focus", add)
    }
  }, [])
  return count
}

/** Stands at the foot of an event's pages while it has unpublished changes. `drawing`: see `useBackground`. */
export function ReviewBar({ eventId, drawing }: { eventId: string; drawing: string }): ReactNode {
  const t = useTranslations("review")
  const path = usePathname()
  const review = `/events/${eventId}/publish`
  const found = useBackground<UnpublishedCount>(
    `/api/background/unpublished?event=${eventId}`,
    `${drawing} ${path} ${useActivity()}`,
  )
  const isShown = found !== null && found.count > 0 && path !== review
  useEffect(() => {
    document.documentElement.classList.toggle("has-review-bar", isShown)
    return () => document.documentElement.classList.remove("has-review-bar")
  }, [isShown])
  if (!isShown) return null
  return (
    <section
      aria-label={t("bar.label")}
      className="review-bar no-print fixed right-0 bottom-0 left-0 z-10 flex items-center gap-3 bg-ink px-4 text-white lg:left-54 lg:px-7"
    >
      <p className="m-0 min-w-0 flex-1 text-[14px] leading-tight sm:text-[15px]">
        <b className="font-semibold">{t("bar.count", { count: found.count })}</b>{" "}
        <span className="max-sm:hidden">{t(found.isSubmitted ? "bar.submitted" : "bar.untold")}</span>
      </p>
      <LinkButton href={review}>{t("title")}</LinkButton>
    </section>
  )
}
