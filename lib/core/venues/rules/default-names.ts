import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"

type HallNames = {
  readonly stage: string
  readonly newRow: string
  /** The section that holds the tables of a floor plan. */
  readonly tables: string
  /** The labels of the sides of each arrangement of tables, in the order of its rows. */
  readonly sides: Readonly<Record<"u" | "square" | "long", readonly string[]>>
  readonly blocks: Readonly<Record<"left" | "centre" | "right", string>>
  readonly numberedBlock: (number: number) => string
  /** The layouts that offices usually name. */
  readonly layouts: readonly string[]
}

const NAMES: Readonly<Record<Locale, HallNames>> = {
  "zh-CN": {
    stage: "主席台",
    newRow: "新",
    tables: "桌席",
    sides: { u: ["左", "中", "右"], square: ["上", "右", "下", "左"], long: ["上", "下"] },
    blocks: { left: "左", centre: "中", right: "右" },
    numberedBlock: (number) => `${number}区`,
    layouts: ["剧院式", "课桌式", "回形", "U形", "圆桌", "董事会式", "鱼骨式", "沙发围坐"],
  },
  en: {
    stage: "Top table",
    newRow: "New",
    tables: "Tables",
    sides: { u: ["A", "B", "C"], square: ["A", "B", "C", "D"], long: ["A", "B"] },
    blocks: { left: "L", centre: "C", right: "R" },
    numberedBlock: (number) => `${number}-`,
    layouts: ["Theatre", "Classroom", "Hollow square", "U-shape", "Banquet", "Boardroom", "Cabaret"],
  },
}

/** The names of a new hall's parts. They are stored, so they are in the office's language and not in the reader's. */
export const defaultHallNames = (): HallNames => NAMES[officeLocale()]
