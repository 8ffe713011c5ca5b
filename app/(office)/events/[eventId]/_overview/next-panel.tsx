import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import type { WaitingItem } from "@/lib/core/contracts/waiting"
import type { NextStep, Step } from "@/lib/workflows/readiness/rules/next-steps"

/** The page of each step, relative to the event unless it begins with a slash. */
const PLACES: Readonly<Record<Step, string>> = {
  venues: "/venues",
  people: "people/import",
  schedule: "schedule/import",
  seating: "seating",
  tasks: "tasks",
  solve: "schedule#conflicts",
  publish: "publish",
  receipts: "notices",
  print: "print",
  today: "schedule",
  archive: "archive",
}

/** How many of the steps after the next one are named. */
const SHOWN = 3

type Props = {
  base: string
  steps: readonly NextStep[]
  /** Decisions that wait for the user: they go first. */
  waiting: readonly WaitingItem[]
  /** The page has another primary button. */
  isSecondary?: boolean
}

/** What to do next, as one named step with its button; below it what follows, and how far the preparation is. */
export async function NextPanel({ base, steps, waiting, isSecondary }: Props) {
  const t = await getTranslations("overview")
  const open = steps.filter((step) => !step.done)
  const [decision, ...decisions] = waiting
  const [first, ...rest] = open
  const later = (decision ? open : rest).slice(0, SHOWN)
  const hrefOf = (step: Step): string => (PLACES[step].startsWith("/") ? PLACES[step] : `${base}/${PLACES[step]}`)
  return (
    <section aria-labelledby="next" className="mb-4 rounded-lg border border-line bg-white px-4 py-3">
      <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-3">
        <div className="min-w-0">
          <h2 id="next" className="m-0 font-normal text-[14px] text-ink-2">
            {t("next")}
          </h2>
          <p className="m-0 font-semibold text-[20px] leading-snug">
            {decision ? (
              decision.sentence
            ) : first ? (
              <>
                {t(`steps.${first.step}`)}
                {first.count > 0 ? (
                  <span className="font-normal text-ink-2"> {t("left", { count: first.count })}</span>
                ) : null}
              </>
            ) : (
              t("allDone")
            )}
          </p>
          {decision || !first ? null : <p className="m-0 text-[14px] text-ink-2">{t(`stepHints.${first.step}`)}</p>}
        </div>
        {decision ? (
          <LinkButton tone={isSecondary ? undefined : "primary"} href={decision.href}>
            {t("decide")}
          </LinkButton>
        ) : first ? (
          <LinkButton tone="primary" href={hrefOf(first.step)}>
            {t(`goTo.${first.step}`)}
          </LinkButton>
        ) : null}
      </div>
      {decisions.length + later.length > 0 ? (
        <ul className="m-0 mt-2 flex list-none flex-wrap gap-x-5 gap-y-1 border-line-2 border-t p-0 pt-2 text-[14px]">
          <li className="text-ink-2">{t("after")}</li>
          {decisions.slice(0, SHOWN).map((item) => (
            <li key={`${item.code} ${item.id}`}>
              <Link href={item.href} className="text-blue">
                {item.sentence}
              </Link>
            </li>
          ))}
          {later.map(({ step, count }) => (
            <li key={step}>
              <Link href={hrefOf(step)} className="text-blue">
                {t(`steps.${step}`)}
              </Link>
              {count > 0 ? <span className="text-ink-2"> {t("left", { count })}</span> : null}
            </li>
          ))}
        </ul>
      ) : null}
    </section>
  )
}
