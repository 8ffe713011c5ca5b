"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { useSeatingWords } from "@/components/seating/seat-editor/use-words"
import { Button } from "@/components/ui/button"
import { Menu, type MenuEntry } from "@/components/ui/menu"
import { PageHead } from "@/components/ui/page-head"
import { Segmented } from "@/components/ui/segmented"
import { ADDABLE } from "@/lib/core/venues/schema/floor-plan"
import type { FloorDialog } from "./types"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useSeatRest } from "./use-seat-rest"
import { useFloorWords } from "./use-words"

export type FloorView = "map" | "list"
type Props = { floor: Floor; commands: Commands; view: FloorView; onView: (view: FloorView) => void }
type PlainDialog = Exclude<NonNullable<FloorDialog>, { id?: string }>["kind"]

/** The title, how many are seated, and the page's commands. */
export function FloorHead({ floor, commands, view, onView }: Props): ReactElement {
  const { t } = useFloorWords()
  const seating = useSeatingWords().t
  const tables = useTranslations("tables")
  const router = useRouter()
  const { plan, waiting, data, mayDraw, steps } = floor
  const seatRest = useSeatRest(floor, false)
  const coming = [...floor.guests.values()].filter(({ attends }) => attends)
  const seated = coming.length - waiting.length
  const isChecked = steps.known === plan.revision && !steps.busy
  const areTogether =
    isChecked &&
    coming.some(({ id, party }) => party.length > 1 && floor.placeOf.has(id)) &&
    waiting.every(({ party }) => party.every((id) => !floor.placeOf.has(id))) &&
    plan.findings.every(({ code }) => code !== "party_split")
  const opens = (kind: PlainDialog, label: string, isOffered = true): MenuEntry[] =>
    isOffered ? [{ label, danger: kind === "remove", onSelect: () => floor.open({ kind } as FloorDialog) }] : []
  const add = (what: (typeof ADDABLE)[number], name: string): void => {
    onView("map")
    commands.add(what, name)
  }
  const roomEntries: MenuEntry[] = [
    ...ADDABLE.filter((what) => what !== "area").map((what) => ({
      label: t(`kinds.${what}`),
      onSelect: () => add(what, what === "stage" || what === "door" || what === "rows" ? t(`newNames.${what}`) : ""),
    })),
    ...(["danceFloor", "bar", "area"] as const).map((name) => ({
      label: t(`newNames.${name}`),
      onSelect: () => add("area", t(`newNames.${name}`)),
    })),
    ...opens("room", t("menu.picture")),
  ]
  const moreEntries: MenuEntry[] = [
    ...opens("anew", t("menu.anew"), seated > 0),
    ...opens("banquet", tables("settings.title"), data.banquet !== null),
    ...opens("start", t("menu.start"), mayDraw),
    ...opens("room", t("menu.room"), mayDraw),
    ...(mayDraw ? [{ label: t("menu.renumber"), onSelect: () => floor.edit({ op: "renumber" }) }] : []),
    ...opens("save", t("menu.save"), data.layouts.maySave),
    ...opens("copy", seating("copy.title"), floor.others.length > 0),
    ...opens("share", t("menu.share"), floor.others.length > 0),
    { label: t("menu.rules"), onSelect: () => router.push(window.location.pathname.replace(/tables$/, "constraints")) },
    ...opens("help", t("menu.help")),
    ...opens("clear", seating("clear.title"), seated > 0),
    ...opens("remove", seating("remove.title")),
  ]
  return (
    <PageHead
      serif
      title={`${floor.title} · ${plan.hallName}`}
      lead={[
        t("lead", { seated, count: coming.length, chairs: floor.geometry.seats.length }),
        areTogether && t("together"),
      ]
        .filter(Boolean)
        .join(" · ")}
      actions={
        <>
          <Segmented
            label={t("views.label")}
            value={view}
            onChange={onView}
            options={[
              { value: "map", label: t("views.plan") },
              { value: "list", label: t("views.lists") },
            ]}
          />
          {mayDraw ? <Menu label={`${t("add")} ▾`} entries={roomEntries} /> : null}
          {floor.mayEdit ? <Menu label={`${t("more")} ▾`} entries={moreEntries} /> : null}
          {floor.print}
          {floor.mayEdit && waiting.length > 0 ? (
            <Button tone="primary" busy={seatRest.busy} onClick={seatRest.start}>
              {t(seated > 0 ? "seatRest.others" : "seatRest.all", { count: waiting.length })}
            </Button>
          ) : null}
        </>
      }
    />
  )
}
