import { useLocale, useTranslations } from "next-intl"
import { clauses } from "@/lib/kernel/listed"
import { linesOf, type OrderDrawing } from "@/lib/seating/rules/orders/picture"
import type { OrderPlace } from "@/lib/seating/schema/orders"

/** Letters distinguish delegations in addition to colours. */
const LETTERS = "ABCDEFGH"

/** Formats the labels of places, and describes the drawing in a sentence. */
export function usePictureWords() {
  const t = useTranslations("orders")
  const locale = useLocale()
  const mark = ({ side, number, role, block }: OrderPlace): string => {
    if (role === "interpreter") return t("marks.interpreter")
    if (block !== undefined && role === "head") return `${LETTERS[block % LETTERS.length]}${t("marks.head")}`
    if (block !== undefined) return `${LETTERS[block % LETTERS.length]}${number}`
    if (side === "all") return String(number)
    return `${t(side === "host" ? "marks.host" : "marks.guest")}${number}`
  }
  const sentence = (name: string, view: string, { places }: OrderDrawing): string => {
    const rows = linesOf(places).map((line, index) =>
      t("said.row", {
        row: index + 1,
        places: line.map((place) => mark(place) + (place.free ? t("said.free") : "")).join(" "),
      }),
    )
    return t("said.picture", { name, view, rows: clauses(rows, locale) })
  }
  return { t, mark, sentence }
}
