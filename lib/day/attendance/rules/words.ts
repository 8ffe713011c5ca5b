import type { Say } from "next-intl"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import type { Locale } from "@/lib/kernel/locale"
import { timeLabel, type Zone } from "@/lib/kernel/zoned"
import type { LogEntry, Roll, RollPerson } from "../schema/register"
import type { RollLine } from "./tally"

/** "迟到 12 分钟", "请假". */
export const standingText = ({ standing, late }: Pick<RollLine, "standing" | "late">, t: Say<"register">): string =>
  standing === "late" ? t("lateBy", { minutes: late }) : t(`standing.${standing}`)

/** "3排2座"; "" without a seat. */
export const rollSeatText = ({ seat }: RollPerson, t: Say<"register">): string =>
  seat ? t("seat", { section: seat.section, row: seat.row, label: seat.label, at: seat.at ?? "row" }).trim() : ""

/** "08:12"; "" without an entry. */
export const entryTime = (entry: Pick<LogEntry, "at"> | null, zone: Zone, locale: Locale): string =>
  entry ? timeLabel(new Date(entry.at), zone, locale) : ""

/** The values for a message that is worded by whose meeting it is. */
export const assemblyIn = ({ assembly }: Roll): { assembly: Assembly } => ({ assembly })

/** Somebody's delegation, or else what they are at this meeting: 代表, 组成人员, 列席. */
export const groupText = (
  roll: Roll,
  { group, category }: Pick<RollPerson, "group" | "category">,
  t: Say<"register">,
): string => group || t(`category.${category}`, assemblyIn(roll))

/** The heading of people without a delegation. Outside a congress they are not "others", and may be everybody who comes. */
export function ungroupedText(roll: Roll, people: readonly RollPerson[], t: Say<"register">): string {
  const { assembly } = roll
  const isMixed = assembly === "committee" && people.some(({ category }) => category !== "DEPUTY")
  return t("noGroup", { assembly: isMixed ? "meeting" : assembly })
}
