"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactElement, useMemo, useState } from "react"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { ZonedTimeField } from "@/components/ui/zoned-time-field"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { formTime, movedEndDay, resolveLocalSpan } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { blocksPublishing } from "@/lib/kernel/severity"
import { dayOf } from "@/lib/kernel/zoned"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import type { Placement } from "./board-geometry"
import { RoomChoice } from "./room-choice"
import type { Scene } from "./scene"
import { TouchesList } from "./touches-list"
import type { PreviewMove } from "./types"
import type { DeskActs } from "./use-desk-acts"
import { useSlotMove } from "./use-slot-move"

function Fit({ scene, findings }: { scene: Scene; findings: readonly Finding[] }): ReactElement {
  const board = useTranslations("board")
  const bad = findings.some(blocksPublishing)
  return (
    <>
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
    </>
  )
}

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
  const router = useRouter()
  const { plan, offersPreview } = scene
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
  const input = wanted ? { eventId: meeting.eventId, revision: seen, family, slot, ...wanted } : null
  const nameOf = (id: string) => plan.participants.find((person) => person.id === id)?.name ?? ""
  const now =
    meeting.from === null ? t("meeting.unscheduled") : `${scene.roomName(meeting.roomId)} ${scene.stampOf(meeting)}`
  const move = async (opensReview: boolean) => {
    if (!wanted) return
    setBusy(true)
    if (!(await save(meeting, wanted, family, seen, slot))) return setBusy(false)
    onClose()
    if (opensReview) router.push(`/events/${meeting.eventId}/publish?only=${meeting.id}`)
  }
  const isDisabled = !input || meeting.revision > seen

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
            tone={offersPreview ? undefined : "primary"}
            busy={busy}
            disabled={isDisabled}
            onClick={() => move(false)}
          >
            {t("move.confirm")}
          </Button>
          {offersPreview ? (
            <Button tone="primary" busy={busy} disabled={isDisabled} onClick={() => move(true)}>
              {t("move.preview")}
            </Button>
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
        {wanted ? <Fit scene={scene} findings={findings} /> : null}
        <h3 className="mt-4 mb-1 font-semibold text-[15px]">{t("move.touches")}</h3>
        <TouchesList input={input} preview={preview} nameOf={nameOf} />
      </div>
      {offersPreview ? <p className="mt-3 mb-0 text-ink-2 text-sm">{t("form.draftOnly")}</p> : null}
    </Dialog>
  )
}
