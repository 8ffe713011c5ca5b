import { getTranslations } from "next-intl/server"
import { buttonClass } from "@/components/ui/button"
import type { ReachTally } from "@/lib/core/notices/rules/reach"

/** How many people the notice really reached, and what can be done for the rest. `links`: null for those who may not. */
export async function ReachLine({ reached, links }: { reached: ReachTally; links: string | null }) {
  const t = await getTranslations("notices")
  const { none } = reached
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2 border-line-2 border-b px-4 py-2.5">
      <p className="m-0">{none === 0 ? t("reachedAll", reached) : t("reached", reached)}</p>
      {none > 0 && links ? (
        <p className="m-0 flex flex-wrap items-center gap-2 text-[14px] text-ink-2 sm:ml-auto">
          {t("handOut")}
          {(["pdf", "xlsx"] as const).map((format) => (
            <a key={format} href={`${links}&format=${format}`} download className={buttonClass("plain", "sm")}>
              {t(format === "pdf" ? "handOutPdf" : "handOutSheet")}
            </a>
          ))}
        </p>
      ) : null}
    </div>
  )
}
