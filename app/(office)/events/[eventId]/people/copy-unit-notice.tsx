"use client"

import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { ownTextAction } from "@/app/(office)/today/untold/actions"
import { CopyButton } from "@/components/ui/copy-button"
import { useAction } from "@/components/ui/use-action"

type Props = { round: string; participationId: string; unit: string }

/** Copies a unit's notice with the link at which it gives names. */
export function CopyUnitNotice({ unit, ...line }: Props): ReactElement {
  const t = useTranslations("placeholders")
  const { run } = useAction(ownTextAction, { previews: true })
  const text = async (): Promise<string | null> => {
    const outcome = await run(line)
    return outcome?.ok ? outcome.value : null
  }
  return <CopyButton size="sm" label={t("copy")} about={unit} text={text} done={t("copied", { unit })} />
}
