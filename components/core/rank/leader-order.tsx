import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import type { ConfirmRankInput, ShownLeaderOrder } from "@/lib/core/rank/schema"
import type { Outcome } from "@/lib/kernel/outcome"

type Props = {
  order: ShownLeaderOrder
  confirm: (input: ConfirmRankInput) => Promise<Outcome<null>>
  /** The heading, which stands beside the buttons. */
  children?: ReactNode
}

/** The office's leaders as numbered chips, with one press to confirm their order and a link to adjust it. */
export function LeaderOrder({ order, confirm, children }: Props) {
  const t = useTranslations("rank")
  const { leaders, shown, mayConfirm, isConfirmed } = order
  return (
    <div className="flex min-w-0 flex-1 flex-col gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <div className="min-w-0 flex-1 basis-48">{children}</div>
        {mayConfirm ? (
          <LinkButton tone="quiet" size="sm" href="/directory/rank">
            {t("adjust")}
          </LinkButton>
        ) : null}
        {mayConfirm && !isConfirmed && leaders.length > 0 ? (
          <ActionButton
            tone="primary"
            size="sm"
            label={t("confirm")}
            done={t("saved")}
            action={confirm}
            input={{ personIds: leaders.map(({ personId }) => personId), shown }}
          />
        ) : null}
      </div>
      {leaders.length === 0 ? (
        <p className="m-0 text-ink-2 text-sm">{t("nobody", { assembly: usualEventType() })}</p>
      ) : (
        <ol aria-label={t("title")} className="m-0 flex list-none flex-wrap gap-2 p-0">
          {leaders.map(({ personId, name, post, title }, at) => (
            <li key={personId} className="rounded-md border border-line bg-white px-3 py-1.5">
              <span className="mr-1 text-ink-2 text-sm">{at + 1}</span> {name}{" "}
              <span className="ml-1 text-ink-2 text-sm">{title ? t(`titles.${title}`) : post}</span>
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}
