import type { Say } from "next-intl"
import { timeOf, type Zone } from "@/lib/kernel/zoned"
import type { LogEntry, RollPerson } from "../schema/register"
import type { RollLine } from "./tally"

/** "迟到 12 分钟", "请假". */
export const standingText = ({ standing, late }: Pick<RollLine, "standing" | "late">, t: Say<"register">): string =>
  standing === "late" ? t("lateBy", { minutes: late }) : t(`standing.${standing}`)

/** "3排2座"; "" without a seat. */
export const rollSeatText = ({ seat }: RollPerson, t: Say<"register">): string =>
  seat ? t("seat", { section: seat.section, row: seat.row, label: seat.label, at: seat.at ?? "row" }).trim() : ""

/** "08:12"; "" without an entry. */
export const entryTime = (entry: Pick<LogEntry, "at"> | null, zone: Zone): string =>
  entry ? timeOf(new Date(entry.at), zone) : ""
