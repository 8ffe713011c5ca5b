"use client"

import { useTranslations } from "next-intl"
import { useEffect, useState } from "react"
import { z } from "zod"
import { type Choice, PickBox } from "@/components/ui/pick-box"
import type { DirectoryPerson } from "@/lib/core/directory/schema/body"

const foundPeople = z.array(z.object({ personId: z.string(), name: z.string(), unit: z.string(), post: z.string() }))
/** Milliseconds without a key before the directory is asked. */
const PAUSE = 150

const choiceOf = ({ personId, name, unit, post }: DirectoryPerson): Choice => ({
  id: personId,
  text: name,
  aside: [unit, post].filter(Boolean).join(" "),
})

type Props = {
  name: string
  label: string
  single?: boolean
  given?: readonly DirectoryPerson[]
  except?: string
  /** The route that answers the queries. */
  source?: string
}

/** Picks people of the directory by name, pinyin or unit. The form gets their ids as the list `name`. */
export function PersonPicker({ name, label, single, given = [], except, source = "/directory/find" }: Props) {
  const t = useTranslations("directory.picker")
  const [chosen, setChosen] = useState(given.map(choiceOf))
  const [query, setQuery] = useState("")
  const [answer, setAnswer] = useState<{ query: string; found: Choice[] | null }>({ query: "", found: [] })
  useEffect(() => {
    if (query === "") return
    const asking = new AbortController()
    const ask = async (): Promise<void> => {
      const response = await fetch(`${source}?q=${encodeURIComponent(query)}`, { signal: asking.signal })
      setAnswer({ query, found: foundPeople.parse(await response.json()).map(choiceOf) })
    }
    const timer = setTimeout(() => ask().catch(() => asking.signal.aborted || setAnswer({ query, found: null })), PAUSE)
    return () => {
      clearTimeout(timer)
      asking.abort()
    }
  }, [query, source])
  // Enter must never take the answer to an earlier query.
  const found = answer.query === query ? (answer.found ?? []).filter(({ id }) => id !== except) : []
  return (
    <div onInput={({ target }) => target instanceof HTMLInputElement && setQuery(target.value.trim())}>
      <PickBox
        label={label}
        placeholder={t("placeholder")}
        chosen={chosen.map(({ id, text, aside }) => ({ id, text: [text, aside].filter(Boolean).join(" · ") }))}
        find={() => found}
        none={t(answer.query !== query ? "asking" : answer.found ? "none" : "failed")}
        takeOut={(what) => t("takeOut", { name: what })}
        unpicked={t("unpicked")}
        onAdd={(id) => setChosen([...(single ? [] : chosen), ...found.filter((choice) => choice.id === id)])}
        onRemove={(id) => setChosen(chosen.filter((choice) => choice.id !== id))}
      />
      {["", ...chosen.map(({ id }) => id)].map((id) => (
        <input key={id} type="hidden" name={`${name}[]`} value={id} />
      ))}
    </div>
  )
}
