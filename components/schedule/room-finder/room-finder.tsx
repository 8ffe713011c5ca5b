"use client"

import { useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { Dialog } from "@/components/ui/dialog"
import { Callout } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Interval } from "@/lib/kernel/interval"
import { finderFor } from "@/lib/schedule/conflicts/rules/finder/finder"
import { momentOf } from "@/lib/schedule/conflicts/rules/finder/moment"
import { roomFits } from "@/lib/schedule/conflicts/rules/finder/room-fits"
import { timeReasons } from "@/lib/schedule/conflicts/rules/finder/time-reasons"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { askOfQuery, type FinderDay, type Query, queryOf, slotOfQuery } from "./query"
import { QueryFields } from "./query-fields"
import { RoomList } from "./room-list"
import { TimeFinder } from "./time-finder"
import { useFinderWords } from "./use-finder-words"

const TABS = ["rooms", "times"] as const

/**
 * 找会场、找时间: rooms ranked with reasons, or the next times when everybody and a room are free. For a meeting of the
 * plan (with its people, layout and equipment) or for a number of people. Saves nothing: `onTake` receives the room and
 * the time (minutes since the epoch).
 */
export function RoomFinder({
  prepared,
  meeting,
  slot,
  needs,
  days,
  initialTab,
  onOtherDay,
  onTake,
  onClose,
}: {
  prepared: Prepared
  meeting: MeetingPlan | null
  /** The initial time. */
  slot: Interval
  /** The initial number of people, layout and equipment, where there is no meeting to take them from. */
  needs?: Pick<Query, "people" | "layout" | "equipment">
  /** The days whose rooms and people are known. Nothing is said of any other day. */
  days: readonly FinderDay[]
  /** By default the times if somebody is needed elsewhere, since another room would not help; else the rooms. */
  initialTab?: (typeof TABS)[number]
  /** Reads another day, which then comes with `days`; without it there are no others. */
  onOtherDay?: (day: string) => void
  onTake: (roomId: string | null, from: number, to: number) => void
  onClose: () => void
}) {
  const t = useTranslations("finder")
  const words = useFinderWords(prepared)
  const { zone } = prepared.plan
  const [query, setQuery] = useState(() =>
    queryOf(
      askOfQuery(
        meeting,
        {
          day: "",
          from: "",
          to: "",
          people: "",
          layout: meeting?.layout ?? "",
          equipment: meeting?.equipment ?? [],
          ...needs,
        },
        slot.to - slot.from,
        prepared,
      ),
      slot,
      zone,
    ),
  )
  const wanted = slotOfQuery(query, zone)
  const isKnown = ({ from }: Interval) => days.some((day) => from >= day.from && from < day.to)
  const minutes = wanted ? wanted.to - wanted.from : slot.to - slot.from
  const finder = useMemo(
    () => finderFor(askOfQuery(meeting, query, minutes, prepared), prepared),
    [meeting, query, minutes, prepared],
  )
  const from = wanted?.from ?? 0
  const to = wanted?.to ?? 0
  const fits = useMemo(() => (from < to ? roomFits(finder, { from, to }) : []), [finder, from, to])
  const troubles = useMemo(() => (from < to ? timeReasons(finder, momentOf(finder, from, to)) : []), [finder, from, to])
  const [tab, setTab] = useState(
    initialTab ?? (troubles.some(({ code }) => code === "required_busy") ? "times" : "rooms"),
  )
  const change = (next: Query) => {
    setQuery(next)
    const slot = next.day === query.day ? null : slotOfQuery(next, zone)
    if (slot && !isKnown(slot)) onOtherDay?.(next.day)
  }
  return (
    <Dialog
      open
      wide
      onClose={onClose}
      title={meeting ? t("dialog.titleFor", { title: meeting.title }) : t("dialog.title")}
      lead={t("dialog.lead")}
    >
      <div className="mb-3">
        <Segmented
          label={t("dialog.what")}
          value={tab}
          onChange={setTab}
          options={TABS.map((value) => ({ value, label: t(`dialog.tabs.${value}`) }))}
        />
      </div>
      <QueryFields query={query} rooms={prepared.plan.rooms} onChange={change} />
      {!wanted ? (
        <p className="mt-3 mb-0 text-[14px] text-seal">⚠ {t("dialog.noTime")}</p>
      ) : !isKnown(wanted) ? (
        <p className="mt-3 mb-0 text-[14px] text-ink-2" role="status">
          {t(onOtherDay ? "dialog.reading" : "dialog.beyond")}
        </p>
      ) : tab === "rooms" ? (
        <>
          {troubles.length > 0 ? (
            <div className="mt-3">
              <Callout tone="amber">{words.joined(troubles.map(words.time))}</Callout>
            </div>
          ) : null}
          <RoomList
            fits={fits}
            prepared={prepared}
            words={words}
            onTake={(fit) => onTake(fit.roomId, fit.slot.from, fit.slot.to)}
          />
        </>
      ) : (
        <div className="mt-3">
          <TimeFinder finder={finder} days={days} initialDay={query.day} words={words} onTake={onTake} />
        </div>
      )}
    </Dialog>
  )
}
