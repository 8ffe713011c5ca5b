import { getLocale, getTranslations } from "next-intl/server"
import { classNames } from "@/components/ui/class-names"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import type { ReleasePageData } from "@/lib/session/documents/queries/release-page-data"

type Step = { key: "arranged" | "submitted" | "checked" | "approved" | "printed"; done: string | null }

/** The steps from seating plan to print, with who took each and when. */
export async function ReleaseSteps({ pageData }: { pageData: ReleasePageData }) {
  const t = await getTranslations("releases")
  const locale = (await getLocale()) as Locale
  const { zone } = pageData.event
  const doneText = (name: string | null, at: Date | null) =>
    name && at ? t("steps.done", { name, time: momentLabel(at, zone, locale) }) : null
  const head = pageData.open ?? (pageData.later === 0 ? pageData.approved : null)
  const steps: Step[] = [
    { key: "arranged", done: pageData.plan.seated > 0 ? t("steps.seated", { count: pageData.plan.seated }) : null },
    { key: "submitted", done: head && doneText(head.authorName, head.submittedAt) },
    { key: "checked", done: head && head.status !== "SUBMITTED" ? doneText(head.checkerName, head.checkedAt) : null },
    { key: "approved", done: head && doneText(head.approverName, head.approvedAt) },
    {
      key: "printed",
      done:
        head?.approvedAt && pageData.lastPrint && pageData.lastPrint.at >= head.approvedAt
          ? doneText(pageData.lastPrint.by, pageData.lastPrint.at)
          : null,
    },
  ]
  const at = steps.findIndex((step) => step.done === null)
  return (
    <ol aria-label={t("steps.label")} className="m-0 flex list-none flex-col gap-0 p-0 md:flex-row">
      {steps.map((step, index) => {
        const done = step.done !== null
        const current = index === at
        return (
          <li
            key={step.key}
            aria-current={current ? "step" : undefined}
            className={classNames(
              "flex min-w-0 flex-1 gap-2.5 border-l-2 py-1.5 pl-3 md:block md:border-t-2 md:border-l-0 md:px-0 md:pt-2 md:pr-4",
              done ? "border-pine" : current ? "border-seal" : "border-line",
            )}
          >
            <p className="m-0 flex items-baseline gap-1.5 font-semibold">
              <span
                aria-hidden="true"
                className={classNames("text-[12px]", done ? "text-pine" : current ? "text-seal" : "text-ink-2")}
              >
                {done ? "✓" : current ? "●" : "○"}
              </span>
              {t(`steps.${step.key}`)}
              <span className="sr-only">
                {done ? t("steps.past") : current ? t("steps.current") : t("steps.waiting")}
              </span>
            </p>
            <p className="m-0 min-w-0 break-words text-[14px] text-ink-2 tabular-nums">
              {step.done ?? (current ? "" : "—")}
            </p>
          </li>
        )
      })}
    </ol>
  )
}
