"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Menu } from "@/components/ui/menu"
import { blocksPublishing } from "@/lib/kernel/severity"
import { defaultPlacement, ofDay, type ScheduledMeeting } from "./board-geometry"
import { cardColours } from "./calendar/card-face"
import { TrackLegend } from "./calendar/track-legend"
import type { Scene } from "./scene"
import { useMarks } from "./use-marks"
import { useSessionWords } from "./use-session-words"

/** The day on a narrow screen: sessions by time, with menus instead of dragging. */
export function DayList({ scene }: { scene: Scene }): ReactNode {
  const { plan, today } = scene
  const marksOf = useMarks(scene)
  const words = useSessionWords(scene)
  const meetings = ofDay(plan.meetings, today.from, today.to).sort((a, b) => a.from - b.from || a.to - b.to)
  return (
    <>
      <ul data-day-list className="mt-0 mb-2 grid list-none grid-cols-1 gap-1.5 p-0">
        {meetings.map((meeting) => {
          const { findings, vacancy } = marksOf(meeting.id)
          const blocking = findings.filter(blocksPublishing)
          const people = [words.billing(meeting), words.places(meeting) || meeting.scopeText].filter(Boolean)
          return (
            <li
              key={meeting.id}
              className="break-words rounded-md border-l-4 px-3 py-2"
              style={cardColours(scene.trackColours.get(meeting.track ?? ""))}
            >
              <div className="flex items-center justify-between gap-2">
                <span className="font-medium text-sm">{scene.spanAt(meeting.from, meeting.to)}</span>
                <SessionMenu scene={scene} meeting={meeting} />
              </div>
              <div data-title className={`font-semibold leading-snug ${blocking.length > 0 ? "text-seal" : ""}`}>
                {blocking.length > 0 ? <span aria-hidden="true">● </span> : null}
                {meeting.title}
              </div>
              <div className="text-ink-2 text-sm">{words.rooms(meeting)}</div>
              <div className="text-ink-2 text-sm">{people.join(" · ")}</div>
              {vacancy ? <div className="font-semibold text-sm">▲ {vacancy}</div> : null}
              {blocking.map((finding) => (
                <div key={finding.key} className="text-seal text-sm">
                  {scene.words.finding(finding)}
                </div>
              ))}
            </li>
          )
        })}
      </ul>
      <TrackLegend colours={scene.trackColours} sessions={meetings} />
    </>
  )
}

function SessionMenu({ scene, meeting }: { scene: Scene; meeting: ScheduledMeeting }): ReactNode {
  const t = useTranslations("board.menu")
  const { open, today, plan } = scene
  const edits = [
    {
      label: t("move"),
      onSelect: () => open({ what: "move", placement: defaultPlacement(meeting, today.from, plan.zone) }),
    },
    { label: t("shelve"), onSelect: () => open({ what: "shelve", meetingId: meeting.id }) },
  ]
  const look = { label: t("look"), onSelect: () => open({ what: "panel", meetingId: meeting.id }) }
  return (
    <Menu
      size="sm"
      label={t("label")}
      ariaLabel={t("of", { title: meeting.title })}
      entries={scene.editable && !meeting.closed ? [...edits, look] : [look]}
    />
  )
}
