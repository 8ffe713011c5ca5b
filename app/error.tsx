"use client"

import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { LanguageSwitch } from "@/components/shell/language-switch"
import { Button } from "@/components/ui/button"
import { EmptyState } from "@/components/ui/panel"
import { isFromUpgrade } from "@/components/ui/upgrade/from-upgrade"
import { holdTyped } from "@/components/ui/upgrade/keep-typed"

/** Errors the user can do something about. The server sends only the digest of an error. */
const KNOWN = ["record_newer", "record_damaged"] as const
/** Milliseconds between two looks at a database that is away. */
const AGAIN = 5000

const reload = (): void => window.location.reload()

/** Whether the database is away. The page is loaded again when it is back. */
function useDatabaseAway(): boolean {
  const [away, setAway] = useState(false)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const left = new AbortController()
    const look = async (wasAway: boolean): Promise<void> => {
      const answer = await fetch("/api/health", { signal: left.signal }).catch(() => null)
      if (wasAway && answer?.ok) return reload()
      if (left.signal.aborted || !(wasAway || answer?.status === 503)) return
      setAway(true)
      timer = setTimeout(() => look(true), AGAIN)
    }
    void look(false)
    return () => {
      left.abort()
      clearTimeout(timer)
    }
  }, [])
  return away
}

export default function Crash({ error, reset }: { error: Error & { digest?: string }; reset: () => void }) {
  const t = useTranslations("shell")
  const away = useDatabaseAway()
  const upgraded = isFromUpgrade(error)
  useEffect(() => (upgraded ? holdTyped({ gone: true }) : undefined), [upgraded])
  const cause = KNOWN.find((code) => code === error.digest)
  const kind = upgraded ? "upgraded" : away ? "away" : "crash"
  const again = (
    <Button onClick={kind === "crash" ? reset : reload}>{t(upgraded ? "upgraded.reload" : "crash.again")}</Button>
  )
  return (
    <main className="mx-auto max-w-xl pt-24">
      <h1 className="sr-only">{t(`${kind}.title`)}</h1>
      <EmptyState title={t(`${kind}.title`)} action={again}>
        {cause ? t(`crash.${cause}`) : t(`${kind}.body`)}
      </EmptyState>
      <div className="flex justify-center">
        <LanguageSwitch />
      </div>
    </main>
  )
}
