import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import type { ButtonTone } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayAndTime } from "@/lib/kernel/zoned"
import { isKnown, isLapsed, peopleIn, subjectKey } from "@/lib/workflows/by-hand/rules/lines"
import { lastPress, messagesOf, toldByText } from "@/lib/workflows/by-hand/rules/settle"
import type { StaffText } from "@/lib/workflows/by-hand/rules/staff-text"
import type { Matter, SharedText, Tick } from "@/lib/workflows/by-hand/schema"
import { untickLinesAction } from "./actions"
import { SharedTextControls } from "./shared-text"

export const ROW = "border-line-2 border-b px-4 py-2.5 last:border-b-0"
const addressOf = (round: string): string => `/today/untold?${new URLSearchParams({ round })}`
/** The same page with everybody's line unfolded. */
export const peopleAddressOf = (round: string): string => `${addressOf(round)}&view=people`
/** Stays the same when a newer change joins the matter, so that its buttons remember what was copied. */
export const matterKey = ({ round, open: [line] }: Matter): string => (line?.news ? subjectKey(line) : round)
export const titleOf = ({ topic, title }: Matter): string => [topic, title].filter(Boolean).join(" · ")

/** The title of a round as a link to its people, and how far it has got. */
export function MatterHead({ matter, children }: { matter: Matter; children?: ReactNode }): ReactNode {
  const t = useTranslations("byHand")
  const locale = useLocale() as Locale
  const { open, rest, zone, createdAt } = matter
  const known = peopleIn(rest.filter(isKnown))
  const lapsed = peopleIn(rest.filter(isLapsed))
  return (
    <div className="min-w-0 flex-1 basis-56 break-words">
      {matter.isUrgent ? <Badge tone="seal">{t("urgent")}</Badge> : null}{" "}
      <Link href={addressOf(matter.round)} className="inline-block font-semibold text-ink no-underline hover:underline">
        {titleOf(matter)}
      </Link>
      <span className="block text-[14px] text-ink-2">
        {t("progress", { time: dayAndTime(createdAt, zone, locale), open: peopleIn(open), known, lapsed })}
        {children}
      </span>
    </div>
  )
}

type GroupProps = { matter: Matter; shared: SharedText; tone?: ButtonTone; showsText?: boolean }

/** Copying is not telling, so the tick is a press of its own. */
export function GroupButtons({ matter, shared, tone = "primary", showsText }: GroupProps): ReactNode {
  const { round, open } = matter
  const signature = open[0]?.words.signature.join("\n") ?? ""
  return (
    <SharedTextControls
      round={round}
      about={titleOf(matter)}
      count={peopleIn(toldByText(open, shared.leftFor).map(({ line }) => line))}
      tone={tone}
      shown={showsText ? { text: shared.text, signature, lang: officeLocale() } : undefined}
    />
  )
}

/** The same for the text with tasks and shifts. A single person gets a private message instead. */
export function StaffButtons({ matter, staff }: { matter: Matter; staff: StaffText | null }): ReactNode {
  if (!staff || staff.parts.length < 2) return null
  return <SharedTextControls isForStaff round={matter.round} about={titleOf(matter)} count={staff.parts.length} />
}

/** Takes back the last 已发到群 among these ticks, if there is one. */
export function UndoGroup({ matter, ticks }: { matter: Matter; ticks: readonly Tick[] }): ReactNode {
  const t = useTranslations("byHand")
  const locale = useLocale() as Locale
  const pressed = lastPress(ticks)
  if (!pressed[0]) return null
  const places = new Map(messagesOf(matter).map((message) => [message.participationId, message.places]))
  const ids = new Set(pressed.map(({ participationId }) => participationId))
  const count = [...ids].reduce((sum, id) => sum + (places.get(id) ?? 1), 0)
  const label = t("undoGroup", { count, time: dayAndTime(pressed[0].at, matter.zone, locale) })
  return <ActionButton label={label} action={untickLinesAction} input={{ round: matter.round }} />
}

/** So many people are shown in each part of a round's page. The search finds the others. */
export const SHOWN_PEOPLE = 50

export const matching = <T extends HandMessage>(all: readonly T[], search: string): T[] =>
  all.filter(({ name, unit, groupName }) => `${name} ${unit} ${groupName}`.includes(search.trim()))
