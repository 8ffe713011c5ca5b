"use client"

import { useTranslations } from "next-intl"
import type { CSSProperties, ReactNode } from "react"
import { classNames } from "@/components/ui/class-names"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { ScheduledMeeting } from "../board-geometry"
import type { Scene } from "../scene"
import type { Marks } from "../use-marks"
import type { SessionWords } from "../use-session-words"
import { CARD, CardFace, cardColours } from "./card-face"

type Props = {
  scene: Scene
  meeting: ScheduledMeeting
  /** It lies across all columns, so it names its room. */
  isBand: boolean
  marks: Marks
  words: SessionWords
  place: CSSProperties
}

/** A session in the calendar. hand/ handles all interaction; the card only identifies the session. */
export function SessionCard({ scene, meeting, isBand, marks, words, place }: Props): ReactNode {
  const t = useTranslations("board")
  const { from, to } = meeting
  const isBlocked = marks.findings.some(blocksPublishing)
  const isEditable = scene.editable && !meeting.closed
  const audience = words.places(meeting) || (marks.people ? t("people", { count: marks.people }) : "")
  return (
    <button
      type="button"
      data-meeting={meeting.id}
      data-band={isBand || undefined}
      data-fresh={marks.fresh || undefined}
      aria-describedby={isEditable ? "board-help" : undefined}
      className={classNames(
        CARD,
        "board-block calendar-card",
        isBlocked && "calendar-clash",
        isEditable && "cursor-grab",
      )}
      style={{ ...place, ...cardColours(scene.trackColours.get(meeting.track ?? "")) }}
    >
      <CardFace
        title={
          <>
            {isBlocked ? (
              <span aria-hidden="true" className="text-seal">
                ●{" "}
              </span>
            ) : null}
            {meeting.pinned ? <span title={t("pinned")}>◆ </span> : null}
            {meeting.title}
          </>
        }
        minutes={to - from}
        time={scene.spanAt(from, to)}
        details={[
          isBand ? (scene.words.prepared.rooms.get(meeting.roomId ?? "")?.name ?? "") : "",
          canJoinOnline(meeting) ? t("online") : "",
          words.billing(meeting),
        ]}
        places={audience}
        warning={marks.vacancy}
      />
      {/* What sight takes from the column, the colour and the outline. */}
      <span className="sr-only">
        {t("block", {
          room: [words.rooms(meeting), meeting.track].filter(Boolean).join(t("fit.comma")),
          findings: marks.findings.map(scene.words.finding).join(t("fit.semicolon")) || marks.vacancy || t("clean"),
        })}
      </span>
      {isEditable ? (
        <>
          <span aria-hidden="true" data-grip="start" className="calendar-grip top-0" />
          <span aria-hidden="true" data-grip="end" className="calendar-grip bottom-0" />
        </>
      ) : null}
    </button>
  )
}
