import type { DocumentHead, PaperSize } from "../schema"

/** What the marks of one guest are made from. All of it is personal data. */
export type Diner = {
  /** When they last chose a dish or named a diet. */
  readonly givenAt?: Date
  readonly meal?: string
  readonly hasDiet: boolean
  readonly usesWheelchair: boolean
}
export type MarkKey = readonly { mark: string; text: string }[]

/** The head of a paper that guests see, which has no version, time or page number. */
export type GuestHead = Omit<DocumentHead, "stamp" | "page"> & { heading: string }

/** Millimetres. */
export type Sheet = { width: number; height: number; margin: number }

/** A centre and a size in millimetres, turned clockwise by `turn` degrees. */
export type Shape = { x: number; y: number; w: number; h: number; turn: number }

/** How a plan or a poster comes out on one size of paper. `points`: the size of the names. */
export type SheetFit = { size: PaperSize; points: number; sheets: number; readable: boolean }

export type FloorPlanDocument = {
  head: GuestHead
  sheet: Sheet
  /** The top of the sheet that the title takes, and the bottom that the key takes. */
  titleHeight: number
  keyHeight: number
  /** Millimetres for one seat unit. */
  unit: number
  walls: Shape
  /** The gap in the wall, and the place of the door's name. */
  doors: readonly { gap: Shape; label: Shape; name: string }[]
  zones: readonly (Shape & { kind: "stage" | "area"; name: string })[]
  fixtures: readonly (Shape & { isSolid: boolean; name: string })[]
  /** `names`: the table's name on one line, on two and on three, from which the template takes the largest. */
  tables: readonly (Shape & { round: boolean; main: boolean; label: string; names: readonly string[] })[]
  /** The guests of a table, on its `round` top or in the panel. `size` is in points. The row without a seat is the table's name. */
  lists: readonly (Shape & {
    round: boolean
    main: boolean
    label: string
    size: number
    rows: readonly { seat: string; text: string; mark: string }[]
  })[]
  /** `number`: the seat's number, if its guest is in a list. */
  chairs: readonly (Shape & { taken: boolean; number: string; mark: string; wheelchair: boolean })[]
  /** Lines are separated by "\n". `size` is in points. */
  names: readonly (Shape & { text: string; size: number; align: "start" | "middle" | "end" })[]
  /** Lines from a chair to its name, where that had to move away. */
  leaders: readonly { from: Pick<Shape, "x" | "y">; to: Pick<Shape, "x" | "y"> }[]
  key: MarkKey
  /** The key's text for a wheelchair's place; "" if none is marked. */
  wheelchair: string
  /** Tables without room for readable names on the drawing or in a panel. They are listed on a second sheet. */
  crowded: readonly { title: string; guests: readonly { seat: string; name: string; mark: string }[] }[]
}

/** The table stands on the last of `lines`, which is empty if the name leaves no room. */
export type PosterEntry = { lines: readonly string[]; table: string; tableName: string }
export type PosterDocument = {
  head: GuestHead
  sheet: Sheet
  titleHeight: number
  invitation: string
  /** Points. */
  size: number
  /** Millimetres: a column, the space between columns, a line and a letter's heading. */
  layout: { width: number; gutter: number; line: number; heading: number }
  pages: readonly (readonly (readonly ({ head: string } | PosterEntry)[])[])[]
}

type TableCard = { word: string; label: string; name: string; guests: readonly string[] }
export type TableCardsDocument = { head: GuestHead; sheet: Sheet; cards: readonly TableCard[] }

export type PlaceCardsDocument = {
  head: GuestHead
  sheet: Sheet
  /** One face in millimetres. A folded card has two. */
  card: { width: number; height: number; fold: boolean; columns: number; rows: number }
  /** `size` is in points. `seat` is printed small, for whoever puts the cards out. */
  cards: readonly { lines: readonly string[]; size: number; post: string; mark: string; seat: string }[]
  /** Printed outside the crop marks. */
  hint: string
  key: MarkKey
}
