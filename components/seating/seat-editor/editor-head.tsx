"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { Ref } from "react"
import type { PageHistory } from "@/components/core/undo/use-history"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { OpenDialog } from "./editor-dialogs"
import type { Hand } from "./hand/make-hand"
import type { SeatScene } from "./scene"
import { SearchBox } from "./search-box"
import { Toolbar } from "./toolbar"
import type { useShow } from "./use-show"
import { useSeatingWords } from "./use-words"

/** Above the drawing: the tools, and the search for people and seats. */
export function EditorHead({
  scene,
  hand,
  show,
  search,
  open,
  ...tools
}: {
  scene: SeatScene
  hand: Hand
  show: ReturnType<typeof useShow>
  search: Ref<HTMLInputElement>
  open: (dialog: OpenDialog) => void
  view: HallView
  onView: (view: HallView) => void
  list: boolean
  onList: (list: boolean) => void
  history: PageHistory
  onArrange: () => void
  onGroup: () => void
}) {
  const { plan, people, index, seatOf } = scene
  const words = useSeatingWords()
  const { t } = words
  const changes = useTranslations("undo")
  const router = useRouter()
  return (
    <div className="flex flex-wrap items-center gap-2 border-line-2 border-b px-3 py-2">
      <Toolbar
        {...{ scene, hand, ...tools }}
        entries={[
          { label: t("help.title"), onSelect: () => open({ kind: "help" }) },
          { label: changes("title"), onSelect: () => router.push(tools.history.address) },
          { label: t("copy.title"), onSelect: () => open({ kind: "copy" }) },
          { label: t("clear.title"), onSelect: () => open({ kind: "clear" }) },
          { label: t("remove.title"), danger: true, onSelect: () => open({ kind: "remove" }) },
        ]}
      />
      <div className="min-w-44 flex-1">
        <SearchBox
          ref={search}
          people={plan.people}
          seats={plan.geometry.seats}
          seatWord={(person) => words.seat(seatOf.get(index.placeOf.get(person.id)?.seatId ?? ""))}
          nameAt={(seatId) => people.get(index.taken.get(seatId)?.participationId ?? "")?.shownName ?? ""}
          onFound={(person) => show.person(person.id)}
          onSeat={show.seat}
        />
      </div>
    </div>
  )
}
