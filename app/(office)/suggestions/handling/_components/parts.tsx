import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { WordLink } from "@/components/session/documents/word-link"
import { Badge, type Tone } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import type { Paged } from "@/components/ui/list/tools"
import {
  isHard,
  isSecondRound,
  ratingIn,
  shownDue,
  stateOf,
  waitingRequest,
  warningsOf,
} from "@/lib/deputies/replies/rules/state"
import { listedNumber } from "@/lib/deputies/replies/rules/words"
import { type Handling, handlingPath } from "@/lib/deputies/replies/schema/handling"
import type { HandlingState } from "@/lib/deputies/replies/schema/kinds"
import { NameLink } from "../../../directory/_components/frame"

const TONES: Readonly<Record<HandlingState, Tone>> = {
  handling: "neutral",
  givingBack: "amber",
  again: "amber",
  toRate: "blue",
  promised: "blue",
  keptToRate: "blue",
  toClose: "blue",
  closedUnrated: "blue",
  done: "pine",
  opined: "pine",
  moot: "neutral",
  unrecorded: "neutral",
  ended: "neutral",
}

/** A second, smaller line of a cell. */
export const Aside = ({ children }: { children: ReactNode }) =>
  children ? <span className="block whitespace-pre-line break-words text-ink-2 text-sm">{children}</span> : null

export function StateBadges({ handling, today }: { handling: Handling; today: string }) {
  const t = useTranslations("replies")
  const state = stateOf(handling)
  return (
    <span className="inline-flex flex-wrap gap-1">
      <Badge mark tone={TONES[state]}>
        {t(`states.${state}`)}
      </Badge>
      {warningsOf(handling, today).map((warning) => (
        <Badge key={warning} mark tone="seal">
          {t(warning)}
        </Badge>
      ))}
      {waitingRequest(handling)?.kind === "hard" ? (
        <Badge mark tone="amber">
          {t("request.hard")}
        </Badge>
      ) : null}
    </span>
  )
}

/** Units' parts, each leading to the page of its item. */
export function HandlingTable({ rows, today, paged }: { rows: readonly Handling[]; today: string; paged?: Paged }) {
  const t = useTranslations("replies")
  const cellsOf = (handling: Handling): ReactNode[] => {
    const { item, unitName, part, replies } = handling
    const last = replies.at(-1)
    const rating = last && ratingIn(last)
    const title = (
      <div key="title">
        <NameLink href={handlingPath(handling)}>{item.title}</NameLink>{" "}
        {item.key ? <Badge tone="seal">{t("key.badge")}</Badge> : null}
        <Aside>{item.signers[0]?.name}</Aside>
      </div>
    )
    return [
      listedNumber(item, t),
      title,
      <div key="unit">
        {unitName}
        <Aside>{part === "alone" ? "" : t(`parts.${part}`)}</Aside>
      </div>,
      <div key="due" className="whitespace-nowrap">
        {shownDue(handling)}
        <Aside>{isSecondRound(handling) ? t("dueAgain") : isHard(handling) && t("hard")}</Aside>
      </div>,
      last ? (
        <div key="reply">
          <span className="whitespace-nowrap">{last.answeredOn}</span>
          <Aside>
            {[
              last.replyClass && t("letter.class", { letter: last.replyClass }),
              rating && t(`ratings.${rating}`),
              last.answeredOn > last.dueOn && t("late"),
            ]
              .filter(Boolean)
              .join(" · ")}
          </Aside>
        </div>
      ) : null,
      <StateBadges key="state" handling={handling} today={today} />,
    ]
  }
  const columns = [t("unit"), t("due"), t("reply.title"), t("state")]
  return (
    <List
      paged={paged}
      hint={t("list.search")}
      label={t("pages.handling")}
      columns={[t("fields.number"), t("fields.title"), ...columns]}
      rows={rows.map((handling) => ({ key: handling.id, cells: cellsOf(handling) }))}
      empty={t("list.noneFound")}
    />
  )
}

/** The buttons that print a year's paper and export it. */
export function YearPapers({ paper, year }: { paper: "ledger" | "promises" | "report"; year: number }) {
  const t = useTranslations("replies")
  const href = `/suggestions/handling/paper?paper=${paper}&year=${year}`
  return (
    <>
      <FileLink href={href}>{t("paper.print")}</FileLink>
      {paper === "report" ? (
        <WordLink href={href} />
      ) : (
        <FileLink href={`${href}&format=xlsx`}>{t("paper.export")}</FileLink>
      )}
    </>
  )
}

/** A row of links of which one is the present choice. */
export const Choices = ({
  label,
  choices,
}: {
  label: string
  choices: readonly { href: string; text: string; isChosen: boolean }[]
}) => (
  <nav aria-label={label} className="mb-3 flex flex-wrap gap-1">
    {choices.map(({ href, text, isChosen }) => (
      <LinkButton
        key={href}
        href={href}
        size="sm"
        tone={isChosen ? "primary" : "plain"}
        aria-current={isChosen ? "true" : undefined}
      >
        {text}
      </LinkButton>
    ))}
  </nav>
)

export function YearChoices({ path, year, years }: { path: string; year: number; years: readonly number[] }) {
  const t = useTranslations("replies")
  const choices = years.map((each) => ({
    href: `${path}?year=${each}`,
    text: t("import.intake", { year: String(each) }),
    isChosen: each === year,
  }))
  return years.length > 1 ? <Choices label={t("list.year")} choices={choices} /> : null
}
