import { differenceInMinutes } from "date-fns"
import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { failureWords } from "@/lib/core/channels/rules"
import { HAND_WAYS, type HandMessage } from "@/lib/core/notices/schema/by-hand"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, timeLabel } from "@/lib/kernel/zoned"
import { callUnderWay, isKnown, lastNoAnswer } from "@/lib/workflows/by-hand/rules/lines"
import { toldByCopy } from "@/lib/workflows/by-hand/rules/settle"
import type { HandLine, UnitOfMatter } from "@/lib/workflows/by-hand/schema"
import { untickLinesAction } from "./actions"
import { LineButtons } from "./line-buttons"
import { ROW } from "./parts"
import { SharedTextControls } from "./shared-text"

const unitOf = ({ name, groupName, unit }: HandMessage): string =>
  [...new Set([groupName, unit])].filter((text) => text !== "" && text !== name).join(" ")
/** Tells namesakes apart for a screen reader too. */
const whoIs = (message: HandMessage): string => `${message.name} ${unitOf(message)}`.trim()

/** Within so many minutes, a row says when its news takes effect. */
const SOON = 6 * 60

type OpenProps = {
  line: HandLine
  say: string
  now: Date
  /** `say` is only what the group's text leaves out. */
  isBesideGroup?: boolean
  /** Without the number and the buttons for calls. */
  compact?: boolean
  /** A tick has told them a part, and can be undone. */
  isPartlyTold?: boolean
}

function UndoTick({ message }: { message: HandMessage }): ReactNode {
  const t = useTranslations("byHand")
  const { round, participationId } = message
  return (
    <ActionButton
      tone="quiet"
      size="sm"
      label={t("undo")}
      about={whoIs(message)}
      action={untickLinesAction}
      input={{ round, participationId }}
    />
  )
}

/** Somebody who does not know yet, and what to say to them. */
export function OpenRow({ line, say, now, isBesideGroup, compact, isPartlyTold }: OpenProps): ReactNode {
  const locale = useLocale()
  const t = useTranslations("byHand")
  const channels = useTranslations("channels")
  const { round, participationId, name, phone, zone } = line
  const missed = lastNoAnswer(line)
  const call = callUnderWay(line, now)
  const minutes = line.due ? differenceInMinutes(line.due, now) : -1
  const count = line.calls.filter(({ result }) => result === "noAnswer").length
  return (
    <li className={`${ROW} flex flex-wrap items-center gap-2`}>
      <div className="min-w-0 flex-1 basis-56 break-words">
        <b>{name}</b> <span className="text-ink-2">{unitOf(line)}</span>{" "}
        {compact ? null : phone ? (
          <span className="whitespace-nowrap tabular-nums">{phone}</span>
        ) : (
          <Badge tone="amber">{t("noPhone")}</Badge>
        )}{" "}
        {minutes >= 0 && minutes < SOON ? (
          <Badge tone="seal">{t("dueIn", { hours: Math.floor(minutes / 60), minutes })}</Badge>
        ) : null}{" "}
        {line.failure === null ? null : <Badge tone="amber">{t("failed")}</Badge>}{" "}
        {missed ? (
          <Badge>{t("missed", { time: timeLabel(new Date(missed.at), zone, locale), name: missed.by, count })}</Badge>
        ) : null}{" "}
        {call ? <Badge tone="blue">{t("calling", { name: call.by })}</Badge> : null}
        {line.failure ? <p className="m-0 text-[13px] text-ink-2">{failureWords(line.failure, channels)}</p> : null}
        {say ? <p className="m-0 whitespace-pre-line text-[15px]">{say}</p> : null}
      </div>
      <LineButtons
        round={round}
        participationId={participationId}
        phone={phone}
        who={whoIs(line)}
        compact={compact}
        isBesideGroup={isBesideGroup}
        isCopied={toldByCopy([line], "own").length > 0}
      />
      {isPartlyTold ? <UndoTick message={line} /> : null}
    </li>
  )
}

/** Who told somebody, how and when, or why nobody did. */
export function RecordRow({ message }: { message: HandMessage }): ReactNode {
  const t = useTranslations("byHand")
  const locale = useLocale() as Locale
  const { how, knownAt, via, toldBy, zone } = message
  const words =
    how && knownAt
      ? `${dayAndTime(knownAt, zone, locale)} ${t(`how.${how === "via" && via === message.name ? "message" : how}`, { via })}`
      : t(message.hasLapsed ? "lapsed" : "replaced")
  return (
    <li className={`${ROW} flex items-center gap-2`}>
      <span aria-hidden="true" className="w-4 shrink-0 text-pine">
        {isKnown(message) ? "✓" : ""}
      </span>
      <span className="min-w-0 flex-1 break-words">
        {whoIs(message)} <span className="text-[14px] text-ink-2">{[words, toldBy].filter(Boolean).join(" · ")}</span>
      </span>
      {HAND_WAYS.some((way) => way === how) ? <UndoTick message={message} /> : null}
    </li>
  )
}

export function UnitRow({ round, unit: { unit, contact, covers } }: { round: string; unit: UnitOfMatter }): ReactNode {
  const t = useTranslations("byHand")
  const locale = useLocale() as Locale
  return (
    <li className={`${ROW} flex flex-wrap items-center gap-2`}>
      <div className="min-w-0 flex-1 basis-56 break-words">
        <b>{unit}</b> {contact ? t("contact", { name: contact.name }) : null}{" "}
        {contact?.phone ? (
          <a href={`tel:${contact.phone}`} className="text-blue underline">
            {contact.phone}
          </a>
        ) : null}
        <span className="block text-[14px] text-ink-2">
          {listed(
            covers.map(({ name }) => name),
            locale,
          )}
        </span>
      </div>
      <SharedTextControls round={round} unit={unit} about={unit} count={covers.length} />
    </li>
  )
}

/** The first rows of `count`, and how many are left out. */
export function PeopleList({ count, children }: { count: number; children: ReactNode[] }): ReactNode {
  const t = useTranslations("byHand")
  const hidden = count - children.length
  return (
    <ul className="m-0 list-none p-0">
      {children}
      {hidden > 0 ? <li className={`${ROW} text-ink-2`}>{t("more", { count: hidden })}</li> : null}
    </ul>
  )
}
