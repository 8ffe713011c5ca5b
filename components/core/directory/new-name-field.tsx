"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ComponentProps, useState } from "react"
import { TextField } from "@/components/ui/field"
import { listed } from "@/lib/kernel/listed"
import { useCandidates } from "./use-candidates"

const NAMED = 3

/** The name of a new person. While it is typed, the people of the directory with that name or a near one are named below it. */
export function NewNameField(props: ComponentProps<typeof TextField>) {
  const t = useTranslations("directory.picker")
  const locale = useLocale()
  const [typed, setTyped] = useState("")
  const found = useCandidates("/directory/find", typed.length > 1 ? typed : "")
  const known = typeof found === "string" ? [] : found.filter(({ name, near }) => near || name === typed)
  const names = known.slice(0, NAMED).map(({ name, unit }) => [name, unit].filter(Boolean).join(" · "))
  const hint =
    names.length > 0 ? <span className="text-amber">▲ {t("known", { names: listed(names, locale) })}</span> : null
  return (
    <TextField
      {...props}
      hint={hint}
      onChange={(event) => {
        setTyped(event.target.value.trim())
        props.onChange?.(event)
      }}
    />
  )
}
