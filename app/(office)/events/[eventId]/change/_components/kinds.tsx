"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Segmented } from "@/components/ui/segmented"
import { WHATS } from "@/lib/workflows/late-change/schema"
import type { ChangeDeskProps } from "./types"

type Kind = ChangeDeskProps["what"] | "return"
type Props = ChangeDeskProps & { kind: Kind; who?: string; onChange: (address: Record<string, string>) => void }

const KINDS = WHATS.flatMap((what): Kind[] => (what === "substitute" ? [what, "return"] : [what]))

const isOffered = (what: Kind, { groups, places }: ChangeDeskProps): boolean =>
  (what !== "delegation" || groups.length > 0) &&
  (what !== "days" || places.lastDays.length > 0) &&
  (what !== "time" || places.meetings.length > 0) &&
  (what !== "hall" || places.rooms.length > 0)

/** The choice of what has happened. */
export function Kinds({ kind, who, onChange, ...desk }: Props): ReactElement {
  const t = useTranslations("lateChange")
  const assembly = useAssembly()
  return (
    <div>
      <Segmented
        label={t("what")}
        value={kind}
        options={KINDS.filter((value) => isOffered(value, desk)).map((value) => ({
          value,
          label: t(`whats.${value}`, { assembly }),
        }))}
        onChange={(what) => onChange({ what, ...(who ? { who } : {}) })}
      />
    </div>
  )
}
