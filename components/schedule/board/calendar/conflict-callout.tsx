"use client"

import { useTranslations } from "next-intl"
import {
  type ReactNode,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from "react"
import { PersonFix } from "@/components/schedule/person-fix"
import { Button } from "@/components/ui/button"
import { overlaps } from "@/lib/kernel/interval"
import { blocksPublishing } from "@/lib/kernel/severity"
import { firstAlternative } from "@/lib/schedule/conflicts/rules/alternatives"
import { meetingsIn } from "@/lib/schedule/conflicts/rules/meetings-in"
import type { Finding } from "@/lib/schedule/conflicts/schema"
import { ofDay } from "../board-geometry"
import type { Box } from "../hand/axis"
import { placementOf } from "../placement-of"
import type { Scene } from "../scene"
import { placeCallout } from "./callout-place"

const boxOf = ({ offsetLeft, offsetTop, offsetWidth, offsetHeight }: HTMLElement): Box => ({
  left: offsetLeft,
  top: offsetTop,
  width: offsetWidth,
  height: offsetHeight,
})

/** Keeps the callout beside the card of a meeting. `follows`: it also scrolls into view. */
function useBeside({ plan }: Scene, meetingIds: readonly string[], follows: boolean): RefObject<HTMLElement | null> {
  const callout = useRef<HTMLElement>(null)
  const ids = meetingIds.join(" ")
  // biome-ignore lint/correctness/useExhaustiveDependencies: with another plan, any card may have moved
  useLayoutEffect(() => {
    const element = callout.current
    const sheet = element?.parentElement
    const grid = sheet?.querySelector<HTMLElement>("[data-ticks]")
    const board = sheet?.parentElement
    if (!element || !sheet || !grid || !board) return
    const place = (): void => {
      const cards = [...grid.querySelectorAll<HTMLElement>("[data-meeting]")]
      const anchor = ids
        .split(" ")
        .map((id) => cards.find((card) => card.dataset.meeting === id))
        .find(Boolean)
      if (!anchor) return
      const gutter = Number(sheet.dataset.names)
      const top = Math.min(anchor.offsetTop, ...cards.map((card) => card.offsetTop))
      const bounds = { left: gutter, top, width: grid.offsetWidth - gutter - 8, height: sheet.offsetHeight - top - 8 }
      const { scrollLeft, scrollTop, clientWidth, clientHeight } = board
      const visible = {
        left: scrollLeft + gutter,
        top: scrollTop + grid.offsetTop,
        width: clientWidth - gutter,
        height: clientHeight - grid.offsetTop - 8,
      }
      const box = placeCallout(boxOf(element), boxOf(anchor), { cards: cards.map(boxOf), bounds, visible })
      Object.assign(element.style, { left: `${box.left}px`, top: `${box.top}px`, visibility: "visible" })
    }
    place()
    const observer = new ResizeObserver(place)
    for (const part of [sheet, element, ...grid.querySelectorAll("[data-hours]")]) observer.observe(part)
    return () => observer.disconnect()
  }, [ids, plan])
  useEffect(() => {
    if (follows && ids !== "") callout.current?.scrollIntoView({ block: "nearest", inline: "nearest" })
  }, [follows, ids])
  return callout
}

/** One conflict of the day with its best fix, beside the cards. It leads on to the day's other conflicts. */
export function ConflictCallout({ scene }: { scene: Scene }): ReactNode {
  const t = useTranslations("board.callout")
  const kinds = useTranslations("findings.titles")
  const { plan, today, words, hand } = scene
  const [turns, setTurns] = useState(0)
  const [closed, setClosed] = useState<ReadonlySet<string>>(new Set())
  const isDragging = useSyncExternalStore(
    hand.subscribe,
    () => (hand.get() ?? hand.getSketch()) !== null,
    () => false,
  )
  const conflicts = useMemo(() => {
    const shown = new Set(ofDay(plan.meetings, today.from, today.to).map(({ id }) => id))
    const isOfDay = (finding: Finding): boolean =>
      overlaps({ from: finding.from, to: Math.max(finding.to, finding.from + 1) }, today) &&
      [...meetingsIn(finding)].some((id) => shown.has(id))
    return scene.findings
      .filter((finding) => blocksPublishing(finding) && isOfDay(finding))
      .sort((a, b) => a.from - b.from)
  }, [scene.findings, plan.meetings, today])
  const at = turns % Math.max(1, conflicts.length)
  const finding = conflicts.every(({ id }) => closed.has(id)) ? undefined : conflicts[at]
  const offer = useMemo(
    () => (finding && scene.editable ? firstAlternative(finding, words.prepared) : null),
    [finding, scene.editable, words.prepared],
  )
  const placement = offer && placementOf(offer, words.prepared)
  const involved = finding ? [...meetingsIn(finding)].filter((id) => words.prepared.meetings.has(id)) : []
  const meetingIds = placement ? [placement.meetingId, ...involved] : involved
  const callout = useBeside(scene, meetingIds, turns > 0)
  if (!finding) return null
  return (
    <aside
      ref={callout}
      aria-label={t("label")}
      data-callout
      className="absolute z-20 w-96 rounded-lg border border-line bg-white px-4 py-3 text-sm shadow-float"
      style={{ visibility: "hidden", scrollMargin: 60, ...(isDragging ? { opacity: 0, pointerEvents: "none" } : {}) }}
    >
      <p className="m-0 pr-6 font-semibold text-base text-seal">
        {t("title", { kind: kinds(finding.kind), from: scene.timeAt(finding.from), to: scene.timeAt(finding.to) })}
      </p>
      <p className="mt-0.5 mb-0 line-clamp-3 text-ink-2">{words.finding(finding)}</p>
      {offer ? <p className="mt-1 mb-0">{words.alternative(offer)}</p> : null}
      {scene.editable ? <PersonFix finding={finding} prepared={words.prepared} /> : null}
      <div className="mt-2 flex flex-wrap items-center gap-x-2 gap-y-1">
        {offer && placement ? (
          <Button size="sm" onClick={() => scene.place(placement)}>
            {offer.kind === "room"
              ? t("toRoom", { room: words.prepared.rooms.get(offer.roomId)?.name ?? "" })
              : t("toTime", { time: scene.timeAt(placement.from) })}
          </Button>
        ) : null}
        {scene.editable ? (
          <Button size="sm" tone="quiet" onClick={() => scene.open({ what: "find", meetingId: meetingIds[0] ?? null })}>
            {t("others")}
          </Button>
        ) : null}
        {conflicts.length > 1 ? (
          <Button size="sm" tone="quiet" className="ml-auto" onClick={() => setTurns(turns + 1)}>
            {t("next", { at: at + 1, count: conflicts.length })}
          </Button>
        ) : null}
      </div>
      <button
        type="button"
        aria-label={t("close")}
        className="absolute top-2 right-2 min-h-6 min-w-6 border-0 bg-transparent p-0 text-ink-2 text-lg leading-none"
        onClick={() => {
          callout.current?.closest<HTMLElement>("[data-board]")?.focus()
          setClosed(new Set(conflicts.map(({ id }) => id)))
        }}
      >
        <span aria-hidden="true">×</span>
      </button>
    </aside>
  )
}
