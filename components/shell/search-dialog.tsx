"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useId, useState } from "react"
import { Combobox, type Option } from "@/components/ui/combobox"
import { Dialog } from "@/components/ui/dialog"
import { inputClass } from "@/components/ui/field"
import { useAnswer } from "@/components/ui/use-answer"

/** A search result, formatted by the server, with its link. */
export type FoundLink = Option & { href: string }
const asLinks = (json: unknown): readonly FoundLink[] => json as FoundLink[]

/** Searches people, meetings, rooms, seats, pages and actions. Select with arrow keys and Enter, or click. */
export function SearchDialog({ eventId, onClose }: { eventId: string | null; onClose: () => void }) {
  const t = useTranslations("shell")
  const router = useRouter()
  const id = useId()
  const [typed, setTyped] = useState("")
  const query = typed.trim()
  const words = new URLSearchParams({ q: query, ...(eventId ? { event: eventId } : {}) })
  const address = query === "" ? null : `/api/search?${words}`
  const answer = useAnswer(address, asLinks)
  const found = address && answer && answer.found !== "failed" ? answer.found : []
  const isAnswered = answer?.address === address
  const go = (link: FoundLink | undefined) => {
    if (!link) return
    onClose()
    router.push(link.href)
  }
  return (
    <Dialog open onClose={onClose} title={t("find.title")} lead={t("find.lead")}>
      <label htmlFor={id} className="sr-only">
        {t("find.title")}
      </label>
      <Combobox
        autoFocus
        id={id}
        type="search"
        data-searches
        className={inputClass}
        placeholder={t("find.placeholder")}
        value={typed}
        onType={setTyped}
        listLabel={t("find.title")}
        isInline
        isOpen={found.length > 0 || isAnswered}
        options={found}
        highlightsFirst
        none={t(answer?.found === "failed" ? "find.failed" : "find.none")}
        onChoose={go}
      />
    </Dialog>
  )
}
