import { useTranslations } from "next-intl"
import { Link } from "@/components/ui/link"
import { Callout } from "@/components/ui/panel"

type Props = {
  /** Whether the reader may take the steps. Others are told as whom to sign in. */
  readonly organises: boolean
  readonly sessionId: string | undefined
}

/** What to try first in the office of `huiwu demo`. */
export function DemoGuide({ organises, sessionId }: Props) {
  const t = useTranslations("today.demo")
  const session = sessionId ? `/events/${sessionId}` : "/events"
  const steps = [
    ["meeting", "/meetings/new"],
    ["seats", sessionId ? `${session}/seating` : session],
    ["change", sessionId ? `${session}/change` : session],
  ] as const
  return (
    <div className="mb-4">
      <Callout title={t("title")}>
        {organises ? (
          <ol className="m-0 list-decimal pl-5">
            {steps.map(([step, href]) => (
              <li key={step} className="py-0.5">
                {t.rich(step, {
                  link: (words) => (
                    <Link href={href} className="text-blue underline">
                      {words}
                    </Link>
                  ),
                })}
              </li>
            ))}
            <li className="py-0.5">{t("phone")}</li>
          </ol>
        ) : (
          t("otherAccount")
        )}
      </Callout>
    </div>
  )
}
