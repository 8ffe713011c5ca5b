"use client"
import { useRouter } from "next/navigation"
import { useEffect, useTransition } from "react"

/** Reads the page again every so many seconds while it is looked at. What is typed into it stays. */
export function KeepFresh({ seconds }: { seconds: number }) {
  const router = useRouter()
  const [busy, start] = useTransition()
  useEffect(() => {
    if (busy) return
    const timer = setInterval(
      () => document.visibilityState === "visible" && navigator.onLine && start(() => router.refresh()),
      seconds * 1000,
    )
    return () => clearInterval(timer)
  }, [router, seconds, busy])
  return null
}
