import { useTranslations } from "next-intl"
import { Callout } from "@/components/ui/panel"
import { isDemo } from "@/lib/platform/demo-mailbox"

/** Tells whoever sets up a channel or a webhook in the demo that it will not be used. */
export function DemoNote() {
  const t = useTranslations("channels")
  if (!isDemo()) return null
  return (
    <div className="mb-4">
      <Callout tone="amber" title={t("demo.title")}>
        {t("demo.body")}
      </Callout>
    </div>
  )
}
