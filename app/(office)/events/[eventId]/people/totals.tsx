import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Badge } from "@/components/ui/badge"
import { buttonClass } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import type { GuestList } from "@/lib/core/guest-list/queries/table"
import { replyCountText } from "@/lib/core/guest-list/rules/totals"

type Props = Pick<GuestList, "totals" | "replies"> & { only: string; hrefOf: (only: string) => string }

/** The counts above the table. Each leads to its people. */
export function Totals({ totals, replies, only, hrefOf }: Props): ReactElement {
  const t = useTranslations("guestList")
  const filters = [
    { value: "", label: t("everybody") },
    ...replies.map((count) => ({ value: `reply:${count.reply}`, label: replyCountText(count, t) })),
  ]
  return (
    <>
      {totals.length > 0 ? (
        <div className="mb-4 grid gap-3" style={{ gridTemplateColumns: "repeat(auto-fill, minmax(250px, 1fr))" }}>
          {totals.map(({ id, title, lines }) => (
            <section key={id} className="rounded-lg border border-line bg-white px-4 py-3 text-sm">
              <h2 className="m-0 mb-1 font-semibold text-sm">{title}</h2>
              {lines.map(({ label, count, places = null, waiting = 0, unanswered = 0, ...line }) => (
                <p key={line.only} className="m-0 flex min-h-6 items-center gap-2">
                  <Link
                    href={hrefOf(line.only)}
                    aria-current={line.only === only || undefined}
                    className="min-w-0 flex-1 text-ink no-underline hover:underline aria-[current]:font-semibold aria-[current]:underline"
                  >
                    {label}
                  </Link>
                  {unanswered > 0 ? <Badge>{t("days.unanswered", { count: unanswered })}</Badge> : null}
                  {waiting > 0 ? <Badge tone="amber">{t("places.waitingCount", { count: waiting })}</Badge> : null}
                  <b className="whitespace-nowrap font-semibold tabular-nums">
                    {places === null ? count : `${count} / ${places}`}
                  </b>
                </p>
              ))}
            </section>
          ))}
        </div>
      ) : null}
      {replies.length > 0 || only !== "" ? (
        <nav aria-label={t("columns.reply")} className="mb-3 flex flex-wrap gap-2">
          {filters.map(({ value, label }) => (
            <Link
              key={value}
              href={hrefOf(value)}
              aria-current={value === only || undefined}
              className={buttonClass("plain", "sm", value === only ? "!border-ink !bg-ink !text-white" : "")}
            >
              {label}
            </Link>
          ))}
        </nav>
      ) : null}
    </>
  )
}
