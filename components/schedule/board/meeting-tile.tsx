"use client"

import { useTranslations } from "next-intl"
import { memo } from "react"
import { classNames } from "@/components/ui/class-names"
import type { TrackColour } from "@/lib/core/meetings/rules/tracks"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { Laned } from "./board-geometry"
import { cardColours } from "./calendar/card-face"
import type { Marks } from "./use-marks"

/** A meeting on the board. The board handles all interaction (hand/); the tile only identifies the meeting. */
export const MeetingTile = memo(
  function BoardBlock({
    laned: { meeting, lane },
    marks,
    room,
    left,
    width,
    laneHeight,
    colour,
    beside,
    time,
    editable,
    wordsOf,
  }: {
    laned: Laned
    marks: Marks
    room: string
    left: number
    width: number
    laneHeight: number
    colour: TrackColour | undefined
    /** Width for text beside the tile in pixels; 0 = text inside. */
    beside: number
    time: string
    editable: boolean
    wordsOf: (finding: Finding) => string
  }) {
    const t = useTranslations("board")
    const panel = useTranslations("schedule.meeting")
    const kinds = useTranslations("findings.titles")
    const { findings, people, fresh, vacancy } = marks
    const blocking = findings.filter(blocksPublishing)
    const blocked = blocking.length > 0
    const plenary = isPlenary(meeting)
    const wordsBeside = beside > 0 ? { marginLeft: width - 2, width: beside } : undefined
    return (
      <button
        type="button"
        data-meeting={meeting.id}
        data-fresh={fresh || undefined}
        title={width < 120 && beside === 0 ? meeting.title : undefined}
        aria-describedby={editable ? "board-help" : undefined}
        className={classNames(
          "board-block absolute rounded-md border px-2 py-1 text-left text-[13px] leading-snug",
          blocked
            ? "board-hatch border-seal bg-seal-soft text-seal"
            : plenary
              ? "border-ink bg-white text-ink"
              : "border-line bg-blue-soft text-ink",
          editable && "cursor-grab",
        )}
        style={{
          left,
          width,
          top: lane * laneHeight + 4,
          height: laneHeight - 8,
          ...(colour && !blocked ? cardColours(colour) : {}),
        }}
      >
        <span className="block truncate font-medium" style={wordsBeside}>
          {blocked ? <span aria-hidden="true">● </span> : null}
          {vacancy ? <span title={vacancy}>▲ </span> : null}
          {meeting.pinned ? <span title={t("pinned")}>◆ </span> : null}
          {meeting.title}
        </span>
        <span className="block truncate" style={wordsBeside}>
          {time}{" "}
          {blocking[0]
            ? kinds(blocking[0].kind)
            : people === null
              ? panel("openToAll")
              : [people > 0 ? t("people", { count: people }) : "", meeting.scopeText].filter(Boolean).join(" · ")}
        </span>
        {/* What sight takes from the row and the hatching. */}
        <span className="sr-only">
          {t("block", { room, findings: findings.map(wordsOf).join(t("fit.semicolon")) || vacancy || t("clean") })}
        </span>
        {editable ? (
          <>
            <span aria-hidden="true" data-grip="start" className="board-grip left-0" />
            <span aria-hidden="true" data-grip="end" className="board-grip right-0" />
          </>
        ) : null}
      </button>
    )
  },
  (a, b) =>
    a.laned.meeting === b.laned.meeting &&
    a.laned.lane === b.laned.lane &&
    a.colour === b.colour &&
    a.left === b.left &&
    a.width === b.width &&
    a.beside === b.beside &&
    a.marks.fresh === b.marks.fresh &&
    a.marks.vacancy === b.marks.vacancy &&
    a.marks.people === b.marks.people &&
    sameFindings(a.marks.findings, b.marks.findings),
)

const sameFindings = (a: readonly Finding[], b: readonly Finding[]): boolean =>
  a.length === b.length && a.every((finding, index) => finding.key === b[index]?.key)
