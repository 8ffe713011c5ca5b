"use client"

import { useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button, LinkButton } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { ZonedTimeField } from "@/components/ui/zoned-time-field"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { formTime, movedEndDay, resolveLocalSpan } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { blocksPublishing } from "@/lib/kernel/severity"
import { dayOf } from "@/lib/kernel/zoned"
import type { Placement } from "./board-geometry"
import { lateChangeAddress } from "./late-change-address"
import { RoomChoice } from "./room-choice"
import type { Scene } from "./scene"
import { TouchesList } from "./touches-list"
import type { PreviewMove } from "./types"
import type { DeskActs } from "./use-desk-acts"
import { useSlotMove } from "./use-slot-move"

/** 移动到…: sets another time or room, or confirms a drag. Shows the effects before saving. */
export function MoveDialog({
  scene,
  meeting,
  placement,
  hasChildren,
  preview,
  save,
  onClose,
}: {
  scene: Scene
  meeting: MeetingPlan
  placement: Placement
  hasChildren: boolean
  preview: PreviewMove
  save: DeskActs["save"]
  onClose: () => void
}) {
  const t = useTranslations("schedule")
  const board = useTranslations("board")
  const { plan } = scene
  const { zone } = plan
  const [day, setDay] = useState(dayOf(fromMinutes(placement.from), zone))
  const [from, setFrom] = useState(formTime(fromMinutes(placement.from), zone))
  const [to, setTo] = useState(formTime(fromMinutes(placement.to), zone))
  const [roomId, setRoomId] = useState(placement.roomId ?? "")
  const [family, setFamily] = useState(false)
  const [busy, setBusy] = useState(false)
  /** The revision when the dialog was opened. Somebody else may change the meeting in the meantime. */
  const [seen, setSeen] = useState(meeting.revision)

  const endDay = movedEndDay({ day, from, to }, placement, zone)
  const wanted = useMemo<Placement | null>(() => {
    const span = resolveLocalSpan({ day, from, to, endDay }, zone)
    if (!span.ok || span.value.to <= span.value.from) return null
    return { meetingId: meeting.id, roomId: roomId || null, ...span.value }
  }, [day, from, to, endDay, roomId, zone, meeting.id])
  const inHand = useMemo(
    () => wanted && { meeting, grip: "move" as const, by: "keys" as const, spot: wanted },
    [wanted, meeting],
  )
  const { slot, slotField, findings } = useSlotMove(scene, inHand, placement.alone)
  const bad = findings.some(blocksPublishing)
  const input = wanted ? { eventId: meeting.eventId, revision: seen, family, slot, ...wanted } : null
  const address = scene.offersPreview && wanted && lateChangeAddress(meeting, wanted, family || slot, zone)
  const nameOf = (id: string) => plan.participants.find((person) => person.id === id)?.name ?? ""
  const now =
    meeting.from === null ? t("meeting.unscheduled") : `${scene.roomName(meeting.roomId)} ${scene.stampOf(meeting)}`
  const move = async () => {
    if (!wanted) return
    setBusy(true)
    if (await save(meeting, wanted, family, seen, slot)) onClose()
    else setBusy(false)
  }

  return (
    <Dialog
      open
      onClose={onClose}
      title={t("move.title", { title: meeting.title })}
      lead={now}
      footer={
        <>
          <Button onClick={onClose}>{t("form.cancel")}</Button>
          <Button
            tone={address ? undefined : "primary"}
            busy={busy}
            disabled={!input || meeting.revision > seen}
            onClick={move}
          >
            {t("move.confirm")}
          </Button>
          {address ? (
            <LinkButton tone="primary" href={address} data-submits>
              {t("move.preview")}
            </LinkButton>
          ) : null}
        </>
      }
    >
      {meeting.revision > seen && !busy ? (
        <div role="alert" className="mb-3 rounded-md border border-amber bg-amber-soft px-3 py-2 text-[14px]">
          {board("stale", { now })}{" "}
          <Button size="sm" onClick={() => setSeen(meeting.revision)}>
            {board("staleSeen")}
          </Button>
        </div>
      ) : null}
      <div className="grid grid-cols-2 gap-3 sm:grid-cols-4">
        <DayField className="col-span-2" label={t("form.day")} value={day} onChange={setDay} />
        <ZonedTimeField day={day} zone={zone} endField="to" label={t("form.from")} value={from} onChange={setFrom} />
        <ZonedTimeField day={endDay} zone={zone} name="to" label={t("form.to")} value={to} onChange={setTo} />
        <RoomChoice scene={scene} held={inHand} value={roomId} onChange={setRoomId} />
        {slotField}
        {hasChildren ? (
          <CheckField
            className="col-span-2 sm:col-span-4"
            label={t("move.family")}
            checked={family}
            onChange={(event) => setFamily(event.target.checked)}
          />
        ) : null}
      </div>
      <div className="mt-4" aria-live="polite">
        <Badge tone={bad ? "seal" : findings.length > 0 ? "amber" : "pine"} mark>
          {board(bad ? "unfit" : findings.length > 0 ? "fitsWithNote" : "fits")}
        </Badge>
        {findings.length > 0 ? (
          <ul className="mt-2 mb-0 list-disc pl-5 text-[14px]">
            {findings.map((finding) => (
              <li key={finding.key}>{scene.words.finding(finding)}</li>
            ))}
          </ul>
        ) : null}
        <h3 className="mt-4 mb-1 font-semibold text-[15px]">{t("move.touches")}</h3>
        <TouchesList input={input} preview={preview} nameOf={nameOf} />
      </div>
      {address ? <p className="mt-3 mb-0 text-ink-2 text-sm">{t("move.draftOnly")}</p> : null}
    </Dialog>
  )
}
