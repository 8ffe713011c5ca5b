import { useLocale, useTranslations } from "next-intl"
import { UnwaiveButton, WaiveButton } from "@/components/findings/waive-button"
import { WaivedBy } from "@/components/findings/waived-by"
import { PhoneToCall } from "@/components/people-table/phone-to-call"
import { SeverityBadge } from "@/components/severity/severity-badge"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import type { ReadinessDesk } from "@/lib/checks/queries/readiness"
import { findingWords } from "@/lib/checks/queries/words"
import { mayEditArea, mayRunEvent, maySeePersonalData } from "@/lib/events/policy"
import { mendPath } from "@/lib/findings/rules/mend-path"
import type { UserActor } from "@/lib/kernel/actor"
import { messageOfData } from "@/lib/kernel/sentence"
import { mayEditWordings } from "@/lib/wordings/policy"
import { unwaiveFindingAction, waiveFindingAction } from "../actions"
import { revealPhoneAction } from "../people/actions"
import { mendFindingAction } from "./actions"

export type BoardProps = { actor: UserActor; desk: ReadinessDesk }
export const WAIVING = { waive: waiveFindingAction, unwaive: unwaiveFindingAction }

/** Somebody's name, with their phone for those who may see it. */
export function ToCall({ actor, desk, id }: BoardProps & { id: string | null }) {
  const t = useTranslations("readiness")
  const name = desk.nameOf(id)
  return (
    <>
      <strong>{name || t("nobody")}</strong>
      {id && maySeePersonalData(actor, desk.membership) ? (
        <PhoneToCall key={id} reveal={revealPhoneAction} eventId={desk.event.id} id={id} name={name} />
      ) : null}
    </>
  )
}

/** A finding with its evidence and its source, and what can be done about it. */
function FindingCard({
  actor,
  desk: { event, membership },
  finding,
}: BoardProps & { finding: ReadinessDesk["findings"][number] }) {
  const t = useTranslations("readiness")
  const findings = useTranslations("findings")
  const words = findingWords(useLocale(), event.zone)
  const { evidence, waived, key: findingKey } = finding
  const text = words.finding(finding)
  const cure = mayEditArea(actor, membership, "meetings") && !waived ? finding.cures?.()[0] : undefined
  const waiver = { eventId: event.id, findingKey: waived?.findingKey ?? findingKey, text, actions: WAIVING }
  return (
    <li className="break-words border-line-2 border-b px-4 py-3">
      <p className="m-0 font-medium">
        {waived ? <Badge tone="blue">{findings("waived")}</Badge> : <SeverityBadge severity={finding.severity} />}{" "}
        {text}
      </p>
      {evidence ? (
        <dl className="my-1 grid grid-cols-[auto_1fr] gap-x-3 text-[14px]">
          <dt className="text-ink-2">{t("written")}</dt>
          <dd className="m-0">
            {evidence.before}
            <del className="text-seal">{evidence.wrong}</del>
            {evidence.after}
          </dd>
          {evidence.right ? (
            <>
              <dt className="text-ink-2">{t("planned")}</dt>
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
        {t("source", { source: finding.source.replace("handbook", t("handbook")) })}
      </p>
      {waived ? (
        <p className="m-0 text-[14px]">
          <WaivedBy waiver={waived} zone={event.zone} />
        </p>
      ) : null}
      <div className="flex flex-wrap gap-2">
        {finding.mend && mayEditWordings(actor, membership) ? (
          <ActionButton
            size="sm"
            tone="danger"
            label={t("adopt")}
            about={evidence?.right}
            done={t("adopted")}
            action={mendFindingAction}
            input={{ eventId: event.id, findingKey }}
          />
        ) : null}
        <LinkButton size="sm" href={`/events/${event.id}/${cure?.path ?? mendPath(finding)}`}>
          {cure ? findings(`cures.${cure.action}`) : t("open")}
        </LinkButton>
        {mayRunEvent(actor, membership) ? waived ? <UnwaiveButton {...waiver} /> : <WaiveButton {...waiver} /> : null}
      </div>
    </li>
  )
}

const SHOWN = 30

export function FindingCards({ findings, ...props }: BoardProps & { findings: ReadinessDesk["findings"] }) {
  const t = useTranslations("readiness")
  return (
    <ul className="m-0 list-none p-0">
      {findings.slice(0, SHOWN).map((finding) => (
        <FindingCard key={finding.key} {...props} finding={finding} />
      ))}
      {findings.length > SHOWN ? (
        <li className="px-4 py-2 text-ink-2">{t("moreOnPaper", { count: findings.length - SHOWN })}</li>
      ) : null}
    </ul>
  )
}
