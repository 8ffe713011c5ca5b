"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { Importer } from "@/components/core/imports/importer"
import { DayField } from "@/components/ui/when-field"
import { importMembersAction, previewMembersAction } from "../../../actions"

/** `children`: the past imports. */
type Props = { bodyId: string; bodyName?: string; proposedDay: string; children?: ReactNode }

/** Members from a file or from pasted text, with the day from which new ones are members. */
export function MembersImport({ bodyId, bodyName, proposedDay, children }: Props): ReactNode {
  const t = useTranslations("directory")
  const [fromDay, setFromDay] = useState(proposedDay)
  return (
    <Importer
      title={t("import.title")}
      lead={[bodyName, t("import.lead")].filter(Boolean).join(" · ")}
      back={{ href: `/directory/bodies/${bodyId}`, label: t("import.toList") }}
      above={
        <DayField
          className="max-w-xs"
          label={t("import.from")}
          hint={t("member.fromHint")}
          value={fromDay}
          onChange={(value) => setFromDay(value)}
        />
      }
      preview={previewMembersAction}
      confirm={importMembersAction}
      to={{ bodyId, fromDay }}
    >
      {children}
    </Importer>
  )
}
