"use client"

import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { Button } from "@/components/ui/button"

/** A file that is read this quickly needs no way to stop (seconds). */
const PATIENCE = 3

/** Says that a file is being read, and after some seconds for how long already, with a way to stop. */
export function Reading() {
  const t = useTranslations("import")
  const [seconds, setSeconds] = useState(0)
  useEffect(() => {
    const began = Date.now()
    const timer = setInterval(() => setSeconds(Math.floor((Date.now() - began) / 1000)), 1000)
    return () => clearInterval(timer)
  }, [])
  return (
    <div className="mt-2 flex flex-wrap items-center gap-3 text-ink-2">
      <p role="status" className="m-0">
        {t("reading")}
      </p>
      {seconds >= PATIENCE ? (
        <>
          <span className="tabular-nums">{t("seconds", { seconds })}</span>
          {/* The server stops reading for whoever has left the page. */}
          <Button size="sm" onClick={() => window.location.reload()}>
            {t("stop")}
          </Button>
        </>
      ) : null}
    </div>
  )
}
