import { useLocale, useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { isAwaited } from "@/lib/day/attendance/rules/desk"
import type { DeskLine } from "@/lib/day/attendance/schema/desk"
import { clockLabel } from "@/lib/kernel/clock-label"

type Props = {
  line: DeskLine
  lines: readonly DeskLine[]
  /** The address of their badge, if the user may print it. */
  badge?: string
  turn: (people: readonly DeskLine[], isHere: boolean) => void
}

export function DeskRow({ line, lines, badge, turn }: Props): ReactElement {
  const locale = useLocale()
  const t = useTranslations("attendance.desk")
  const { id, name, unit, guestOfId, days, sessions, unexpected, cameAt, isAtDesk } = line
  const host = lines.find((other) => other.id === guestOfId)
  const guests = lines.filter((other) => other.guestOfId === id && isAwaited(other))
  const partner = lines.find((other) => other.id === line.partnerId && isAwaited(other))
  const button = (label: string, people: readonly DeskLine[], isHere: boolean): ReactElement => (
    <Button
      size="sm"
      tone={isHere ? "plain" : "quiet"}
      aria-label={`${label} · ${name}`}
      onClick={() => turn(people, isHere)}
    >
      {label}
    </Button>
  )
  return (
    <li className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-t px-4 py-2">
      <span className="min-w-0 flex-1 basis-56 break-words">
        <b className="font-semibold">{name}</b>
        <span className="block text-ink-2 text-sm">
          {[host && t("guestOf", { name: host.name }), unit, days].filter(Boolean).join(" · ")}
        </span>
      </span>
      <span className="min-w-0 flex-1 basis-56 whitespace-pre-line break-words text-sm">{sessions.join("\n")}</span>
      <span className="flex flex-wrap items-center gap-2 sm:w-72 sm:justify-end">
        {line.isUnanswered ? <Badge>{t("unanswered")}</Badge> : null}
        {unexpected ? <Badge tone="amber">{t(`unexpected.${unexpected}`)}</Badge> : null}
        {cameAt ? (
          <Badge tone="pine">{t(isAtDesk ? "cameAt" : "cameToSession", { time: clockLabel(cameAt, locale) })}</Badge>
        ) : null}
        {cameAt === "" && partner ? button(t("withPartner", { name: partner.name }), [line, partner], true) : null}
        {cameAt === "" && guests.length > 0
          ? button(t("withGuests", { count: guests.length }), [line, ...guests], true)
          : null}
        {cameAt === ""
          ? button(t(unexpected === "DECLINED" || unexpected === "WAITING" ? "admit" : "checkIn"), [line], true)
          : null}
        {badge ? (
          <FileLink size="sm" href={badge}>
            {t("badge")}
          </FileLink>
        ) : null}
        {isAtDesk ? button(t("takeBack"), [line], false) : null}
      </span>
    </li>
  )
}
