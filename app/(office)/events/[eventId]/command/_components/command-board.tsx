"use client"
import { useLocale, useTranslations } from "next-intl"
import { useEffect, useRef, useState } from "react"
import { Button } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { jsonWithin } from "@/components/ui/live/fetch-within"
import { startPolling } from "@/components/ui/live/polling"
import { Callout } from "@/components/ui/panel"
import { SectionTabs } from "@/components/ui/tabs"
import type { EventHead } from "@/lib/core/events/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayOf, timeLabel } from "@/lib/kernel/zoned"
import type { CommandNews } from "@/lib/workflows/command-board/schema"
import { COMMAND_PAUSE } from "@/lib/workflows/command-board/schema"
import { AlarmTiles, RoomsTile, WorkTiles } from "./tiles"

/** Milliseconds: how long an answer is waited for, and between two rings. */
const WAIT = 4000
const RING = 20_000

/** Rings while `on`. Browsers allow sound only after a click, so it has to be asked for. */
function useRinging(on: boolean): void {
  useEffect(() => {
    if (!on) return
    const audio = new AudioContext()
    const ring = () => {
      const tone = new OscillatorNode(audio, { frequency: 880 })
      tone.connect(audio.destination)
      tone.start()
      tone.stop(audio.currentTime + 0.6)
    }
    ring()
    const timer = setInterval(ring, RING)
    return () => {
      clearInterval(timer)
      void audio.close()
    }
  }, [on])
}

/** 调度看板. Its type grows with the screen. */
export function CommandBoard({
  event,
  first,
}: {
  event: Pick<EventHead, "id" | "shortTitle" | "zone">
  first: CommandNews
}) {
  const t = useTranslations("commandBoard")
  const locale = useLocale()
  const frame = useRef<HTMLDivElement>(null)
  const [news, setNews] = useState(first)
  const [stale, setStale] = useState(false)
  const [sound, setSound] = useState(false)
  useEffect(() => {
    const ask = async () => {
      const answer = await jsonWithin<CommandNews>(WAIT, `/events/${event.id}/command/news`).catch(() => null)
      if (answer?.status === 200) setNews(answer.value)
      setStale(answer?.status !== 200)
      return true
    }
    // A board that is to ring listens also while another window lies over it.
    return startPolling(COMMAND_PAUSE, ask, sound ? { isVisible: () => true, onChange: () => () => {} } : undefined)
  }, [event.id, sound])
  useRinging(sound && (news.duty.some(({ late }) => late) || news.incidents.some(({ handler }) => handler === "")))
  const { zone } = event
  const today = dayOf(fromMinutes(news.now), zone)
  const when = (at: number): string =>
    dayOf(fromMinutes(at), zone) === today
      ? timeLabel(fromMinutes(at), zone, locale)
      : dayAndTime(fromMinutes(at), zone, locale)
  const shared = { news, when, eventId: event.id }
  return (
    <div
      ref={frame}
      className="flex flex-col gap-[0.7em] overflow-auto bg-paper [&:fullscreen]:p-[1em]"
      style={{ fontSize: "max(15px, 1.08vw)" }}
    >
      <header className="flex flex-wrap items-center gap-x-4 border-line border-b pb-2">
        <h1 className="m-0 flex-1 basis-72 font-bold font-serif text-[1.6em] leading-tight">
          {t("title")} · {event.shortTitle}
        </h1>
        <CheckField label={t("sound")} checked={sound} onChange={({ target }) => setSound(target.checked)} />
        <span className="hidden lg:block">
          <Button
            size="sm"
            onClick={() =>
              document.fullscreenElement ? document.exitFullscreen() : frame.current?.requestFullscreen()
            }
          >
            {t("wall")}
          </Button>
        </span>
        <b className="ml-auto text-[2.6em] leading-tight">{when(news.now)}</b>
      </header>
      <div className="[:fullscreen>&]:hidden">
        <SectionTabs />
      </div>
      {stale ? <Callout tone="seal" title={t("stale", { time: when(news.now) })} /> : null}
      <div className="grid grid-cols-1 gap-[0.7em] lg:grid-cols-[3fr_2fr]">
        <AlarmTiles {...shared} />
        <RoomsTile {...shared} />
        <div className="flex flex-col gap-[0.7em]">
          <WorkTiles {...shared} />
        </div>
      </div>
    </div>
  )
}
