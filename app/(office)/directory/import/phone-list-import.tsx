"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Importer } from "@/components/core/imports/importer"
import { importPhoneListAction, previewPhoneListAction } from "./actions"

/** The office's phone list from a file or from pasted text. `children`: its past imports. */
export function PhoneListImport({ children }: { children?: ReactNode }): ReactNode {
  const t = useTranslations("directory")
  return (
    <Importer
      title={t("import.phoneList")}
      lead={t("import.phoneListLead")}
      back={{ href: "/directory", label: t("import.toList") }}
      preview={previewPhoneListAction}
      confirm={importPhoneListAction}
    >
      {children}
    </Importer>
  )
}
