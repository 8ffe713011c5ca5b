import type { Translator } from "next-intl"
import { seatValues } from "@/lib/core/venues/rules/seat-name"
import type { SeatParts } from "@/lib/seating/schema"
import type { SeatState } from "@/lib/session/documents/schema/states"

/** "第 2 稿", "已发布第 3 版", "现在的座次"; `t`: words of `releases`. */
export const stateWords = (t: Translator<"releases">, state: SeatState): string =>
  state.kind === "now" ? t("state.now") : t(`state.${state.kind}`, { number: state.number })

/** "7排5座"; `t`: words of `releases`. */
export const partsWords = (t: Translator<"releases">, seat: SeatParts): string =>
  t(seat.section === "" ? "seat" : "seatIn", seatValues(seat))
