import type { Translator } from "next-intl"
import { clauses, listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { shortDay } from "@/lib/kernel/zoned"
import type { Beds, Nights } from "../schema"
import type { Guest, Hindrance, Shortage } from "../schema/allocation"
import { nightCount } from "./nights"

/** "1月12日" / "12 Jan" of an ISO day. */
export const dayText = (day: string, locale: Locale): string => shortDay(new Date(day), "UTC", locale)

/** "云溪宾馆 312" for the id of a room. */
export function roomNamer({ hotels, rooms }: Pick<Beds, "hotels" | "rooms">): (roomId: string | undefined) => string {
  const hotelOf = new Map(hotels.map(({ id, name }) => [id, name]))
  const names = new Map(rooms.map(({ id, hotelId, number }) => [id, `${hotelOf.get(hotelId)} ${number}`.trim()]))
  return (roomId) => names.get(roomId ?? "") ?? ""
}

/** Why a guest has their room. `floors`: on how many their delegation is; 0 leaves that out. */
export type Reasons = Pick<Guest, "single" | "stepFree" | "sex"> & {
  readonly mates: readonly string[]
  readonly floors: number
  readonly pinned?: boolean
}

/** The sentences of lodging that the page, the command and the papers share. */
export function lodgingWords(t: Translator<"lodging">, locale: Locale) {
  const nightOf = (why: Hindrance | Shortage) => ({ night: "night" in why ? dayText(why.night, locale) : "" })
  return {
    nights: (stay: Nights): string =>
      t("nights", {
        from: dayText(stay.arrivesOn, locale),
        to: dayText(stay.leavesOn, locale),
        count: nightCount(stay),
      }),
    hindrance: (why: Hindrance): string => t("hindrance", { code: why.cause, ...nightOf(why) }),
    shortage: (why: Shortage): string => t("shortage", { code: why.cause, ...nightOf(why) }),
    reasons: ({ single, stepFree, sex, mates, floors, pinned }: Reasons): string =>
      clauses(
        [
          pinned ? t("because.pinned") : "",
          stepFree ? t("because.stepFree") : "",
          single ? t("because.single") : "",
          !single && mates.length === 0 ? t("because.noMate") : "",
          mates.length > 0 ? t("because.mates", { names: listed(mates, locale), sex: sex ?? "" }) : "",
          floors > 0 ? t("because.floors", { floors }) : "",
        ],
        locale,
      ),
  }
}
