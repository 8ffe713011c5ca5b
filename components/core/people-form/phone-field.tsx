"use client"

import { useTranslations } from "next-intl"
import { type ComponentProps, useEffect, useState } from "react"
import { TextField } from "@/components/ui/field"

/** Milliseconds without a keystroke before a number is checked. Half a number is seldom a valid one. */
const TYPING_PAUSE = 400

/** The stored form of a typed number that is accepted but not valid, or else null. The numbering plans are large, so they load on demand. */
export async function findDoubtfulPhone(typed: string): Promise<string | null> {
  if (typed.trim() === "") return null
  const rules = await import("@/lib/core/names/rules/phone").catch(() => null)
  if (!rules) return null
  const read = rules.normalisePhone(typed)
  return "phone" in read && rules.isDoubtfulPhone(read.phone) ? read.phone : null
}

/** A field for a phone number. It warns of one that has a possible length but is not valid, and does not stop the form. */
export function PhoneField({ hint, onChange, ...rest }: ComponentProps<typeof TextField>) {
  const t = useTranslations("people")
  const [typed, setTyped] = useState<string | null>(null)
  const text = String(rest.value ?? typed ?? rest.defaultValue ?? "")
  const [doubt, setDoubt] = useState<{ text: string; phone: string | null } | null>(null)
  useEffect(() => {
    const timer = setTimeout(async () => setDoubt({ text, phone: await findDoubtfulPhone(text) }), TYPING_PAUSE)
    return () => clearTimeout(timer)
  }, [text])
  const phone = doubt?.text === text && doubt.phone
  const warning = phone ? (
    <span role="status" className="text-amber">
      ▲ {t("phoneDoubtful", { phone })}
    </span>
  ) : null
  return (
    <TextField
      {...rest}
      type="tel"
      hint={warning ?? hint}
      onChange={(event) => {
        setTyped(event.target.value)
        onChange?.(event)
      }}
    />
  )
}
