"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useId, useState } from "react"
import { Dialog } from "@/components/ui/dialog"
import { inputClass } from "@/components/ui/field"
import { optionKeys } from "@/components/ui/option-keys"
import { type Option, OptionList } from "@/components/ui/option-list"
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
  const [at, setAt] = useState(0)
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
      <input
        autoFocus
        id={id}
        type="search"
        role="combobox"
        data-searches
        autoComplete="off"
        aria-expanded={found.length > 0}
        aria-controls={`${id}-list`}
        aria-activedescendant={found[at] ? `${id}-${at}` : undefined}
        className={inputClass}
        placeholder={t("find.placeholder")}
        value={typed}
        onChange={(event) => {
          setTyped(event.target.value)
          setAt(0)
        }}
        onKeyDown={optionKeys(found.length, setAt, () => go(found[at]), null)}
      />
      <OptionList
        id={id}
        label={t("find.title")}
        open={found.length > 0 || isAnswered}
        options={found}
        at={at}
        none={t(answer?.found === "failed" ? "find.failed" : "find.none")}
        onChoose={go}
      />
    </Dialog>
  )
}
