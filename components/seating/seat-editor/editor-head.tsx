"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import type { Ref } from "react"
import type { PageHistory } from "@/components/core/undo/use-history"
import { Button } from "@/components/ui/button"
import { Menu } from "@/components/ui/menu"
import type { OpenDialog } from "./editor-dialogs"
import type { SeatScene } from "./scene"
import { SearchBox } from "./search-box"
import type { useShow } from "./use-show"
import { useSeatingWords } from "./use-words"

/** Above the drawing: automatic seating, rare actions, and the search for people and seats. */
export function EditorHead({
  scene,
  show,
  search,
  open,
  history,
  onArrange,
}: {
  scene: SeatScene
  show: ReturnType<typeof useShow>
  search: Ref<HTMLInputElement>
  open: (dialog: OpenDialog) => void
  history: PageHistory
  onArrange: () => void
}) {
  const { plan, people, index, seatOf } = scene
  const words = useSeatingWords()
  const { t } = words
  const changes = useTranslations("undo")
  const router = useRouter()
  return (
    <div className="flex flex-wrap items-center gap-2 border-line-2 border-b px-3 py-2">
      {scene.mayEdit ? (
        <>
          <Button tone="primary" onClick={onArrange}>
            {t("arrange.title")}
          </Button>
          <Menu
            label={t("toolbar.more")}
            entries={[
              { label: t("help.title"), onSelect: () => open({ kind: "help" }) },
              { label: changes("title"), onSelect: () => router.push(history.address) },
              { label: t("copy.title"), onSelect: () => open({ kind: "copy" }) },
              { label: t("clear.title"), onSelect: () => open({ kind: "clear" }) },
              { label: t("remove.title"), danger: true, onSelect: () => open({ kind: "remove" }) },
            ]}
          />
        </>
      ) : null}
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
