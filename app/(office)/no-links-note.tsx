import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"

/** Says why texts and slips have no links. Null when they have. */
export async function noLinksNote(): Promise<ReactNode> {
  if (await loadLinkAddress()) return null
  const t = await getTranslations("documents")
  return <p className="m-0 text-ink-2 text-sm">{t("noLinks")}</p>
}
