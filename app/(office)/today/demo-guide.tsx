import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Link } from "@/components/ui/link"
import { Callout } from "@/components/ui/panel"
import { isCongressOffice } from "@/lib/kernel/office-profile"

type Props = {
  /** Whether the reader may take the steps. Others are told as whom to sign in. */
  readonly organises: boolean
  readonly sessionId: string | undefined
}

const JOBS = ["schedule", "seating", "tasks", "publish", "print", "preview"] as const

const linkTo = (href: string) => (words: ReactNode) => (
  <Link href={href} className="text-blue underline">
    {words}
  </Link>
)

/** What to try first in the office of `huiwu demo`. */
export function DemoGuide({ organises, sessionId }: Props) {
  const t = useTranslations("today.demo")
  const session = sessionId ? `/events/${sessionId}` : "/events"
  const congressSteps = [
    ["meeting", "/meetings/new"],
    ["seats", sessionId ? `${session}/seating` : session],
    ["change", sessionId ? `${session}/change` : session],
  ] as const
  const jobSteps = JOBS.map((job) => [`jobs.${job}`, sessionId ? `${session}/${job}` : session] as const)
  const steps = isCongressOffice() ? congressSteps : [["jobs.conflict", session] as const, ...jobSteps]
  return (
    <div className="mb-4">
      <Callout title={t("title")}>
        {organises ? (
          <ol className="m-0 list-decimal pl-5">
            {steps.map(([step, href]) => (
              <li key={step} className="py-0.5">
                {t.rich(step, { link: linkTo(href) })}
              </li>
            ))}
            {isCongressOffice() ? <li className="py-0.5">{t("phone")}</li> : null}
            <li className="py-0.5">{t.rich("mailbox", { link: linkTo("/mailbox") })}</li>
          </ol>
        ) : (
          t("otherAccount")
        )}
      </Callout>
    </div>
  )
}
