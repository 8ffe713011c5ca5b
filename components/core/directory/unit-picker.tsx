"use client"

import { useTranslations } from "next-intl"
import { type ComponentProps, useState } from "react"
import { Button } from "@/components/ui/button"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useToast } from "@/components/ui/toasts"
import { type Candidate, candidatesNamed, hasName } from "@/lib/core/names/rules/candidates"
import { Picker } from "./picker"
import type { CandidateSource } from "./use-candidates"

const UNITS = "/directory/units/names"
/** Fewer characters, or letters, are a search and no name. */
const WHOLE_NAME = /^\p{Script=Han}{3,}$/u

type Props = Omit<ComponentProps<typeof Picker>, "from" | "given" | "value" | "onChange" | "newName" | "many"> & {
  /** Without it, the units of the directory. */
  from?: CandidateSource
  given?: string
  value?: string
  onChange?: (unit: string) => void
  /** No new unit is offered. */
  knownOnly?: boolean
}

/** The Picker on units. The form gets the unit's name. When a unit is chosen for another name, it offers to remember that name. */
export function UnitPicker({ from = UNITS, given, value, onChange, knownOnly, hint, ...rest }: Props) {
  const t = useTranslations("directory.picker")
  const words = useRefusalWords()
  const tell = useToast()
  const [answer, setAnswer] = useState<{ name: string; otherName: string } | null>(null)
  const change = ([unit]: Candidate[], typed = ""): void => {
    const isOtherName = unit !== undefined && !knownOnly && WHOLE_NAME.test(typed) && !hasName(unit, typed)
    setAnswer(isOtherName ? { name: unit.name, otherName: typed } : null)
    onChange?.(unit?.name ?? "")
  }
  const remember = async (): Promise<void> => {
    const request = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(answer) }
    const response = await fetch(UNITS, request).catch(() => null)
    if (response?.ok) tell(t("remembered"))
    else tell(response?.status === 409 ? words(await response.json()) : t("notRemembered"), "refused")
    setAnswer(null)
  }
  const offer = answer && (
    <Button size="sm" tone="quiet" onClick={remember}>
      {t("remember", { name: answer.otherName })}
    </Button>
  )
  return (
    <Picker
      empty={t("unitPlaceholder")}
      {...rest}
      from={from}
      takesTyped
      hint={offer ?? hint}
      given={candidatesNamed([given])}
      value={value === undefined ? undefined : candidatesNamed([value])}
      newName={knownOnly ? undefined : (rest.name ?? "")}
      onChange={change}
    />
  )
}
