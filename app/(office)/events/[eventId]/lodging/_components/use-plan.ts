"use client"

import { useLocale, useTranslations } from "next-intl"
import { useMemo, useState } from "react"
import { useCallSentence } from "@/components/core/notices/telling"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { useList } from "@/components/ui/use-list"
import { groupedBy } from "@/lib/kernel/grouped"
import { hindranceOf } from "@/lib/logistics/lodging/rules/fit"
import { fromTonight } from "@/lib/logistics/lodging/rules/nights"
import { lodgingWords, roomNamer } from "@/lib/logistics/lodging/rules/words"
import type { Hotel, HotelRoom, Sex } from "@/lib/logistics/lodging/schema"
import type { Guest, GuestRoom, Hindrance } from "@/lib/logistics/lodging/schema/allocation"
import { moveGuestsAction } from "../actions"

export type PlanRoom = HotelRoom & GuestRoom
/** `asks`: what a room has to give them. `current`: what they have. */
export type PlanGuest = {
  readonly id: string
  readonly name: string
  readonly groupName: string
  readonly short: string
  readonly sex: Sex | null
  readonly asks: Guest
  readonly current: Guest | null
  readonly pinned: boolean
  readonly hasSlept: boolean
  readonly mark: "unsuited" | "spare" | null
}
export type PlanProps = {
  readonly eventId: string
  readonly hotels: readonly Hotel[]
  readonly rooms: readonly PlanRoom[]
  readonly guests: readonly PlanGuest[]
  readonly tonight: string
  readonly mayEdit: boolean
}

type Move = readonly [guest: PlanGuest, roomId: string | null, pinned?: boolean]
/** `asked`: the moves that wait for the user to say whether they hold from tonight or are a correction. */
type Status = { text: string; refused: boolean; asked?: { moves: readonly Move[]; text: string } }

/** Judges moves at once by the rules that the server applies again, and says what became of each. */
export function usePlan({ eventId, hotels, rooms, guests, tonight, mayEdit }: PlanProps) {
  const t = useTranslations("lodging")
  const words = lodgingWords(t, useLocale())
  const refusalWords = useRefusalWords()
  const callSentence = useCallSentence()
  const list = useList()
  // In the line of status, because a message that floats would cover the rooms.
  const withCalls = (text: string, { toCall }: { toCall: readonly string[] }): string =>
    toCall.length > 0 ? `${text} ${callSentence(toCall)}` : text
  const [status, setStatus] = useState<Status>({ text: "", refused: false })
  const inRoom = useMemo(() => groupedBy(guests, ({ current }) => current?.roomId), [guests])
  const nameOf = useMemo(() => roomNamer({ hotels, rooms }), [hotels, rooms])
  const moving = useAction(moveGuestsAction, { quiet: true })
  const { busy } = moving

  const whyNot = (guest: PlanGuest, room: PlanRoom, leaving?: PlanGuest): Hindrance | null =>
    hindranceOf(
      (guest.hasSlept && fromTonight(guest.asks, tonight)) || guest.asks,
      room,
      (inRoom.get(room.id) ?? []).flatMap((other) => (other === leaving ? [] : (other.current ?? []))),
    )
  const whyNoExchange = (guest: PlanGuest, other: PlanGuest, room: PlanRoom): Hindrance | null => {
    const own = rooms.find(({ id }) => id === guest.current?.roomId)
    return whyNot(guest, room, other) ?? (own ? whyNot(other, own, guest) : null)
  }
  const refusedText = (guest: PlanGuest, room: PlanRoom, why: Hindrance): string =>
    t("plan.refused", { name: guest.name, room: nameOf(room.id), why: words.hindrance(why) })

  async function send(moves: readonly Move[], text: string, corrects = false): Promise<boolean> {
    if (busy) {
      setStatus({ text: t("plan.tooSoon"), refused: true })
      return false
    }
    const outcome = await moving.run({
      eventId,
      corrects,
      moves: moves.map(([guest, roomId, pinned]) => ({
        participationId: guest.id,
        was: guest.current?.roomId ?? null,
        roomId,
        pinned,
      })),
    })
    if (!outcome) return false
    setStatus(
      outcome.ok
        ? { text: withCalls(text, outcome.value), refused: false }
        : { text: refusalWords(outcome.refusal), refused: true },
    )
    return outcome.ok
  }

  /** Asks first if somebody who has slept here gets another room. */
  async function sendOrAsk(moves: readonly Move[], text: string): Promise<boolean> {
    const moved = moves.filter(([guest, roomId]) => guest.hasSlept && roomId && roomId !== guest.current?.roomId)
    if (moved.length === 0 || busy) return send(moves, text)
    const names = list(moved.map(([{ name }]) => name))
    setStatus({ text: t("plan.askMove", { names }), refused: false, asked: { moves, text } })
    return false
  }

  const { asked } = status
  return {
    eventId,
    mayEdit,
    inRoom,
    nameOf,
    words,
    status: busy ? { text: t("plan.saving"), refused: false } : status,
    /** The answers to the question whether a move is a correction, while that is open. */
    correction: asked && {
      fromTonight: () => send(asked.moves, `${asked.text} ${t("plan.movedLater")}`),
      confirm: () => send(asked.moves, asked.text, true),
      decline: () => setStatus({ text: "", refused: false }),
    },
    busy,
    whyNot,
    whyNoExchange,
    refusedText,
    /** Into the room; or, where there is no place, in exchange for `other`. */
    async place(guest: PlanGuest, room: PlanRoom, other?: PlanGuest): Promise<boolean> {
      const why = whyNot(guest, room)
      if (!why) return sendOrAsk([[guest, room.id]], t("plan.placed", { name: guest.name, room: nameOf(room.id) }))
      if (other && other !== guest && !whyNoExchange(guest, other, room)) {
        const text = t(guest.current ? "plan.exchanged" : "plan.replaced", { name: guest.name, other: other.name })
        return sendOrAsk(
          [
            [guest, room.id],
            [other, guest.current?.roomId ?? null],
          ],
          text,
        )
      }
      setStatus({ text: refusedText(guest, room, why), refused: true })
      return false
    },
    takeOut(guest: PlanGuest): Promise<boolean> {
      return send([[guest, null]], t(guest.hasSlept ? "plan.takenOutLater" : "plan.takenOut", { name: guest.name }))
    },
    pin: (guest: PlanGuest, pinned: boolean) =>
      send(
        [[guest, guest.current?.roomId ?? null, pinned]],
        t(pinned ? "plan.pinnedNow" : "plan.unpinnedNow", { name: guest.name }),
      ),
  }
}
export type Plan = ReturnType<typeof usePlan>
