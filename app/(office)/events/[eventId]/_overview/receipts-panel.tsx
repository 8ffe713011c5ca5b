import { useTranslations } from "next-intl"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { replyTotalsText } from "@/lib/core/guest-list/rules/totals"
import type { Overview } from "@/lib/workflows/readiness/queries/overview"

function ByGroup({ receipts, slowest }: Pick<Overview, "receipts" | "slowest">) {
  const t = useTranslations("overview")
  const notices = useTranslations("notices")
  return (
    <>
      <p className="m-0 px-4 pt-2">{notices("lead", receipts)}</p>
      {slowest.length > 0 ? (
        <>
          <h3 className="m-0 px-4 pt-2 font-normal text-[14px] text-ink-2">{t("slowest")}</h3>
          <ul className="m-0 list-none px-4 pt-0 pb-2">
            {slowest.map(({ groupId, name, open, total }) => (
              <li key={groupId} className="flex flex-wrap justify-between gap-x-3 py-0.5">
                <span>{name || notices("noGroup")}</span>
                <span className="text-ink-2">{t("missingOf", { open, total })}</span>
              </li>
            ))}
          </ul>
        </>
      ) : (
        <p className="mt-0 mb-2 px-4 text-[14px] text-ink-2">{t("allAnswered")}</p>
      )}
    </>
  )
}

/** How many people have answered, and the delegations to call first. */
export function ReceiptsPanel({
  base,
  receipts,
  replies,
  slowest,
}: {
  /** The path of the event. */
  base: string
} & Pick<Overview, "receipts" | "replies" | "slowest">) {
  const t = useTranslations("overview")
  const ofGuests = useTranslations("guestList")
  return (
    <Panel
      title={t("receipts")}
      actions={
        <Link href={`${base}/notices?tab=receipts`} className="text-[14px] text-blue">
          {t("look")}
        </Link>
      }
    >
      {replies ? (
        <p className="m-0 px-4 py-2">{replyTotalsText(replies, ofGuests)}</p>
      ) : (
        <ByGroup {...{ receipts, slowest }} />
      )}
    </Panel>
  )
}
