import { useTranslations } from "next-intl"
import { useList } from "@/components/ui/use-list"

type Props = { title: string; names: readonly string[]; className?: string }

/** The title of a colleague's meeting or event, which the reader cannot open, with whom to ask. */
export function RunBy({ title, names, className }: Props) {
  const t = useTranslations("events.sharing")
  const list = useList()
  return (
    <span>
      <span className={className}>{title}</span>{" "}
      {names.length > 0 ? (
        <span className="inline-block text-ink-2 text-sm">{t("runBy", { names: list([...names]) })}</span>
      ) : null}
    </span>
  )
}
