import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { FirstFindings } from "@/components/core/findings/first-findings"
import { UnwaiveButton, WaiveButton } from "@/components/core/findings/waive-button"
import { WaivedBy } from "@/components/core/findings/waived-by"
import { PhoneToCall } from "@/components/core/people-table/phone-to-call"
import { SeverityBadge } from "@/components/core/severity/severity-badge"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { mayEditArea, mayRunEvent, maySeePersonalData } from "@/lib/core/events/policy"
import { linesByCause } from "@/lib/core/findings/rules/groups"
import { OFFICE_PRACTICE } from "@/lib/core/findings/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { messageOfData } from "@/lib/kernel/sentence"
import { MAY_MEND } from "@/lib/workflows/readiness/policy"
import type { ReadinessPageData } from "@/lib/workflows/readiness/queries/readiness"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { unwaiveFindingAction, waiveFindingAction } from "../actions"
import { revealPhoneAction } from "../people/actions"
import { mendFindingAction } from "./actions"

export type BoardProps = { actor: UserActor; pageData: ReadinessPageData }
export const WAIVING = { waive: waiveFindingAction, unwaive: unwaiveFindingAction }

/** Somebody's name, with their phone for those who may see it. */
export function ToCall({ actor, pageData, id }: BoardProps & { id: string | null }) {
  const t = useTranslations("readiness")
  const name = pageData.nameOf(id)
  return (
    <>
      <strong>{name || t("nobody")}</strong>
      {id && maySeePersonalData(actor, pageData.membership) ? (
        <PhoneToCall key={id} reveal={revealPhoneAction} eventId={pageData.event.id} id={id} name={name} />
      ) : null}
    </>
  )
}

/** A finding with its evidence and its source, and what can be done about it. */
function FindingCard({
  actor,
  pageData: { event, membership },
  finding,
  children,
}: BoardProps & { finding: ReadinessPageData["findings"][number]; children?: ReactNode }) {
  const t = useTranslations("readiness")
  const findings = useTranslations("findings")
  const words = findingWords(useLocale(), event.zone)
  const { evidence, mend, waived, key: findingKey } = finding
  const changes = mend?.kind === "owner" ? "owner" : "text"
  const text = words.finding(finding)
  const cure = mayEditArea(actor, membership, "meetings") && !waived ? finding.cures?.()[0] : undefined
  const waiver = { eventId: event.id, findingKey: waived?.findingKey ?? findingKey, text, actions: WAIVING }
  return (
    <li className="break-words border-line-2 border-b px-4 py-3">
      <p className="m-0 font-medium">
        {waived ? <Badge tone="blue">{findings("waived")}</Badge> : <SeverityBadge severity={finding.severity} />}{" "}
        {text}
      </p>
      {children}
      {evidence ? (
        <dl className="my-1 grid grid-cols-[auto_1fr] gap-x-3 text-[14px]">
          <dt className="text-ink-2">{t(`mend.${changes}.wrong`)}</dt>
          <dd className="m-0">
            {evidence.before}
            <del className="text-seal">{evidence.wrong}</del>
            {evidence.after}
          </dd>
          {evidence.right ? (
            <>
              <dt className="text-ink-2">{t(`mend.${changes}.right`)}</dt>
              <dd className="m-0">
                {evidence.before}
                <ins className="font-bold text-pine no-underline">{evidence.right}</ins>
                {evidence.after}
              </dd>
            </>
          ) : null}
        </dl>
      ) : null}
      {cure ? <p className="m-0 text-[14px]">{words.cure(finding, cure.sentence)}</p> : null}
      <p className="mt-0 mb-1 text-[13px] text-ink-2">
        {messageOfData(findings, `explain.${finding.code}`)}{" "}
        {t("source", { source: finding.source === OFFICE_PRACTICE ? t("officePractice") : finding.source })}
      </p>
      {waived ? (
        <p className="m-0 text-[14px]">
          <WaivedBy waiver={waived} zone={event.zone} />
        </p>
      ) : null}
      <div className="flex flex-wrap gap-2">
        {mend && MAY_MEND[mend.kind](actor, membership) ? (
          <ActionButton
            size="sm"
            tone="danger"
            label={t(`mend.${changes}.take`)}
            about={evidence?.right}
            done={t(`mend.${changes}.taken`)}
            action={mendFindingAction}
            input={{ eventId: event.id, findingKey }}
          />
        ) : null}
        <LinkButton size="sm" href={`/events/${event.id}/${cure?.path ?? finding.mendPath}`}>
          {cure ? findings(`cures.${cure.action}`) : t("open")}
        </LinkButton>
        {mayRunEvent(actor, membership) ? waived ? <UnwaiveButton {...waiver} /> : <WaiveButton {...waiver} /> : null}
      </div>
    </li>
  )
}

const SHOWN = 30
/** `cell`: the cell of the board to which the findings are limited. */
type CardsProps = BoardProps & { findings: ReadinessPageData["findings"]; cell?: { row: string; area: string } }

/** Opens the findings of one cause, without the first `skip`. */
function CauseLink({
  pageData,
  cell,
  cause = "",
  skip = 0,
  children,
}: CardsProps & { cause?: string; skip?: number; children: string }) {
  const query = new URLSearchParams({ ...cell, cause, skip: String(skip) })
  return (
    <Link
      href={`/events/${pageData.event.id}/readiness?${query}#details`}
      className="inline-block py-0.5 text-[14px] text-blue underline"
    >
      {children}
    </Link>
  )
}

/** A card for each finding; many with one cause share the card of the first. */
export function FindingCards(props: CardsProps) {
  const t = useTranslations("readiness")
  const findings = useTranslations("findings")
  const lines = linesByCause(props.findings)
  return (
    <>
      <FirstFindings
        items={lines.slice(0, SHOWN).map(({ finding, others }) => (
          <FindingCard key={finding.key} {...props} finding={finding}>
            {others.length > 0 ? (
              <CauseLink {...props} cause={finding.cause}>
                {findings("alike", { count: others.length })}
              </CauseLink>
            ) : null}
          </FindingCard>
        ))}
      />
      {lines.length > SHOWN ? (
        <p className="m-0 px-4 py-2 text-ink-2">{t("moreOnPaper", { count: lines.length - SHOWN })}</p>
      ) : null}
    </>
  )
}

/** The findings of one cause, each with its own card, a page at a time. */
export function CauseCards({ skip, ...props }: CardsProps & { skip: number }) {
  const t = useTranslations("findings")
  const from = skip > 0 && skip < props.findings.length ? skip : 0
  const rest = props.findings.slice(from + SHOWN)
  return (
    <ul className="m-0 list-none p-0">
      {props.findings.slice(from, from + SHOWN).map((finding) => (
        <FindingCard key={finding.key} {...props} finding={finding} />
      ))}
      {rest[0] ? (
        <li className="px-4 py-2">
          <CauseLink {...props} cause={rest[0].cause} skip={from + SHOWN}>
            {t("alike", { count: rest.length })}
          </CauseLink>
        </li>
      ) : null}
    </ul>
  )
}
