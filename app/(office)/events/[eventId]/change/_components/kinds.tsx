"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Segmented } from "@/components/ui/segmented"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import { WHATS } from "@/lib/workflows/late-change/schema"
import type { ChangeFormProps } from "./types"

type Kind = ChangeFormProps["what"] | "return"
type Props = ChangeFormProps & { kind: Kind; who?: string; onChange: (address: Record<string, string>) => void }

const KINDS = WHATS.flatMap((what): Kind[] => (what === "substitute" ? [what, "return"] : [what]))

const isOffered = (what: Kind, { groups, places }: ChangeFormProps, assembly: Assembly): boolean =>
  (what !== "seat" || places.halls.length > 0) &&
  (what !== "rank" || places.halls.length > 0 || ASSEMBLIES[assembly].followsCongressRules) &&
  (what !== "delegation" || groups.length > 0) &&
  (what !== "days" || places.lastDays.length > 0) &&
  (what !== "time" || places.meetings.length > 0) &&
  (what !== "hall" || places.rooms.length > 0)

/** The choice of what has happened. */
export function Kinds({ kind, who, onChange, ...form }: Props): ReactElement {
  const t = useTranslations("lateChange")
  const assembly = useAssembly()
  return (
    <div>
      <Segmented
        label={t("what")}
        value={kind}
        options={KINDS.filter((value) => value === kind || isOffered(value, form, assembly)).map((value) => ({
          value,
          label: t(`whats.${value}`, { assembly }),
        }))}
        onChange={(what) => onChange({ what, ...(who ? { who } : {}) })}
      />
    </div>
  )
}
