import type { DocumentHead, PaperSize } from "../schema"

/** 唱读单: a box to tick, the seat and the name, row by row. */
export type ReadAloudDocument = {
  head: DocumentHead
  rows: readonly { title: string; count: string; lines: readonly { seat: string; name: string }[] }[]
  /** The line for signatures of the two people who read and check. */
  sign: string
}

export type IndexEntry = {
  name: string
  /** The name as printed, and its size in points. */
  lines: readonly string[]
  size: number
  /** The delegation, and what tells people of one name apart. */
  note: string
  noteSize: number
  seat: string
  way: string
}
export type IndexColumn = readonly ({ head: string } | IndexEntry)[]
export type IndexDocument = {
  head: DocumentHead
  groups: readonly { title: string; entries: readonly IndexEntry[] }[]
  paper: PaperSize
  /** Column width, gutter and height of a line in millimetres; sizes of the text in points. */
  layout: { width: number; gutter: number; slot: number; size: number; small: number }
  /** The columns of each page, with headings repeated where a group goes on. */
  pages: readonly (readonly IndexColumn[])[]
}

/** 桌次: the tables with their guests, and a small plan. */
export type TablePlanDocument = {
  head: DocumentHead
  /** Millimetres. */
  plan: {
    width: number
    height: number
    tables: readonly {
      x: number
      y: number
      w: number
      h: number
      round: boolean
      /** Degrees clockwise. */
      turn: number
      main: boolean
      label: string
      /** Points. */
      size: number
      count: string
    }[]
    stage: { x: number; y: number; w: number; h: number; name: string } | null
  }
  tables: readonly {
    title: string
    main: boolean
    count: string
    people: readonly { seat: string; name: string; note: string }[]
  }[]
}

/** 合影: the rows as the camera sees them, back row first, names from left to right. */
export type PhotoDocument = {
  head: DocumentHead
  camera: string
  /** Size of the names in points. */
  size: number
  /** False: so many people that each row takes several lines, on several sheets. */
  oneLine: boolean
  /** The number of a row stands at its left, not below it: larger names where there are many rows. */
  beside: boolean
  rows: readonly {
    title: string
    count: string
    people: readonly { rank: number; name: string; addition: string; head: boolean }[]
  }[]
  /** People of one name, told apart; on a sheet of its own when there are many. */
  left: string
  leftApart: boolean
}
