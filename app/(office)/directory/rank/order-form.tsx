"use client"

import { useTranslations } from "next-intl"
import { type KeyboardEvent, useRef, useState } from "react"
import { flushSync } from "react-dom"
import { Picker } from "@/components/core/directory/picker"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { type Leader, MOST_LEADERS, type ShownLeaderOrder } from "@/lib/core/rank/schema"
import { confirmLeaderOrderAction } from "./actions"

const STEPS: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 }

/** The leaders in a list that is put in order by buttons or arrow keys. Nothing is stored until it is confirmed. */
export function OrderForm({ order }: { order: ShownLeaderOrder }) {
  const t = useTranslations("rank")
  const list = useRef<HTMLOListElement>(null)
  const [leaders, setLeaders] = useState<readonly Leader[]>(order.leaders)
  const [announcement, announce] = useState("")
  const change = (next: readonly Leader[], words: string): void => {
    // A new order is unsaved work too (typed-work.ts).
    list.current
      ?.closest("form")
      ?.querySelector("input")
      ?.dispatchEvent(new Event("input", { bubbles: true }))
    flushSync(() => setLeaders(next))
    announce(words)
  }
  const move = (leader: Leader, step: number, pressed: HTMLElement): void => {
    const to = leaders.indexOf(leader) + step
    if (to < 0 || to >= leaders.length) return
    const others = leaders.filter((other) => other !== leader)
    change([...others.slice(0, to), leader, ...others.slice(to)], t("moved", { name: leader.name, position: to + 1 }))
    // A row that is moved in the document loses the focus.
    pressed.focus()
  }
  const moveByKey = (leader: Leader) => (event: KeyboardEvent<HTMLElement>) => {
    const step = STEPS[event.key]
    if (!step) return
    event.preventDefault()
    move(leader, step, event.currentTarget)
  }
  const remove = (leader: Leader): void => {
    const others = leaders.filter((other) => other !== leader)
    change(others, t("removed", { name: leader.name }))
    list.current?.focus()
  }
  const personIds = leaders.map(({ personId }) => personId)
  const isAsShown = String(personIds) === String(order.leaders.map(({ personId }) => personId))
  return (
    <ActionForm
      action={confirmLeaderOrderAction}
      fixed={{ personIds, shown: order.shown }}
      submit={t(isAsShown ? "confirm" : "save")}
      done={t("saved")}
    >
      <p className="m-0 text-ink-2 text-sm">
        {leaders.length > 0 ? t("keys") : t("nobody", { assembly: usualEventType() })}
      </p>
      <ol ref={list} tabIndex={-1} aria-label={t("title")} className="m-0 list-none p-0">
        {leaders.map((leader, at) => (
          <li key={leader.personId} className="flex flex-wrap items-center gap-2 border-line-2 border-b py-1.5">
            <p className="m-0 min-w-0 flex-1 basis-40">
              <span className="inline-block w-6 text-ink-2">{at + 1}</span> <b className="font-medium">{leader.name}</b>{" "}
              <span className="text-ink-2 text-sm">{leader.title ? t(`titles.${leader.title}`) : leader.post}</span>
            </p>
            {(["up", "down"] as const).map((way) => (
              <Button
                key={way}
                size="sm"
                className="aria-disabled:opacity-50"
                aria-label={`${t(way)} · ${leader.name}`}
                aria-disabled={at === (way === "up" ? 0 : leaders.length - 1)}
                onKeyDown={moveByKey(leader)}
                onClick={({ currentTarget }) => move(leader, way === "up" ? -1 : 1, currentTarget)}
              >
                {t(way)}
              </Button>
            ))}
            <Button size="sm" aria-label={`${t("remove")} · ${leader.name}`} onClick={() => remove(leader)}>
              {t("remove")}
            </Button>
          </li>
        ))}
      </ol>
      <p aria-live="polite" className="sr-only">
        {announcement}
      </p>
      {leaders.length < MOST_LEADERS ? (
        <Picker
          className="max-w-sm"
          label={t("add")}
          from="/directory/find"
          except={personIds}
          value={[]}
          onChange={([person]) =>
            person &&
            setLeaders([...leaders, { personId: person.id, name: person.name, post: person.post ?? "", title: null }])
          }
        />
      ) : null}
    </ActionForm>
  )
}
