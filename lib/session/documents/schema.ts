import { z } from "zod"
import { READING_ORDERS } from "@/lib/seating/rules/release/read-aloud"
import { REPORT_KINDS } from "./schema/printed-reports"

export const DOCUMENT_KINDS = [
  "schedule",
  "seat-chart",
  "index",
  "name-cards",
  "card-changes",
  "read-aloud",
  "table-plan",
  "photo",
  "sign-in",
  "slips",
  "schedule-picture",
  "programme-grid",
  "room-signs",
  "session-lists",
  "floor-plan",
  "poster",
  "table-cards",
] as const
export type DocumentKind = (typeof DOCUMENT_KINDS)[number]
/** What the print log holds. An event file with any other kind is refused. */
export const RECORDED_KINDS = [...DOCUMENT_KINDS, ...REPORT_KINDS] as const

/** Documents that exist only for a hall of numbered tables. */
export const DINNER_KINDS: readonly DocumentKind[] = ["floor-plan", "poster", "table-cards"]
/** Documents about the seats of one meeting. */
const SEATED_KINDS: readonly DocumentKind[] = [
  "seat-chart",
  "index",
  "name-cards",
  "card-changes",
  "read-aloud",
  "table-plan",
  ...DINNER_KINDS,
]
/** Documents that may bear the event's logo and colour. */
export const BRANDED_KINDS: readonly DocumentKind[] = ["name-cards", "table-cards", "poster", "room-signs"]
/** Documents that need a meeting. */
export const MEETING_KINDS_OF_PAPER: readonly DocumentKind[] = [...SEATED_KINDS, "photo", "sign-in"]
/** Documents that also exist as a spreadsheet. */
export const SHEET_KINDS: readonly DocumentKind[] = ["schedule", "seat-chart", "index", "name-cards", "sign-in"]
/** Documents that also exist as an image. */
const PICTURE_KINDS: readonly DocumentKind[] = ["seat-chart", "schedule-picture", "floor-plan"]

export const CARD_FORMATS = ["a4-fold", "210x140", "200x100", "a4-thirds"] as const
/** Place cards for a dinner table, several to a sheet. */
export const SMALL_CARD_FORMATS = ["tent", "flat"] as const
export type SmallCardFormat = (typeof SMALL_CARD_FORMATS)[number]
export const isSmallCard = (format: string): format is SmallCardFormat =>
  SMALL_CARD_FORMATS.some((small) => small === format)
/** The smallest first. */
export const PAPER_SIZES = ["a4", "a3", "a2", "a1"] as const
export const CARD_GROUNDS = ["white", "pink", "red"] as const
/** Sheets side by side × one below another, to be glued into one chart. */
export const TILINGS = ["1x1", "2x1", "1x2", "2x2", "3x1", "3x2", "2x3", "3x3", "4x2", "4x3", "4x4"] as const

/** The request for a document: GET /api/events/<eventId>/documents/<kind>?… Every choice is a plain word. */
export const documentInput = z.object({
  kind: z.enum(DOCUMENT_KINDS),
  /**
   * A published version's number, "latest" (published), "draft", or "release:2" for a release of one meeting's seating
   * plan.
   */
  version: z
    .union([
      z.literal("latest"),
      z.literal("draft"),
      z.coerce.number().int().min(1).max(100_000),
      z
        .string()
        .regex(/^release:[1-9]\d{0,5}$/)
        .transform((text) => ({ release: Number(text.slice("release:".length)) })),
    ])
    .default("latest"),
  meeting: z.string().min(1).max(64).optional(),
  /** The one day of a picture of the schedule, a grid, the room signs or the lists of names. */
  day: z.iso.date().optional(),
  format: z.enum(["pdf", "xlsx", "svg", "png"]).default("pdf"),
  size: z.enum(PAPER_SIZES).default("a3"),
  /** Name cards of the stage, the hall, or both. */
  part: z.enum(["all", "stage", "hall"]).default("all"),
  /** Charts as seen from the hall (台下看) or from the stage (台上看). */
  view: z.enum(["hall", "stage"]).default("hall"),
  /** One section of a chart: "stage", or the section's index as in Seat.area; "" = all sections in use. */
  section: z
    .string()
    .regex(/^(stage|\d{1,2})?$/)
    .default(""),
  tiles: z.enum(TILINGS).default("1x1"),
  cards: z.enum([...CARD_FORMATS, ...SMALL_CARD_FORMATS]).default("a4-fold"),
  ground: z.enum(CARD_GROUNDS).default("white"),
  /**
   * Print unit and post below the name on nobody's card, on those of guests, or on all. With "all", a chart names the units.
   * "unit": the unit stands in the place of the name, except for leaders.
   */
  posts: z.enum(["none", "guests", "all", "unit"]).default("none"),
  /** Meal marks on a floor plan or on small place cards. A floor plan then marks wheelchairs too. */
  marks: z.enum(["none", "meals"]).default("none"),
  /** Whether table cards name the guests. */
  guests: z.enum(["listed", "none"]).default("listed"),
  /** Whether a poster, table cards and small place cards have honorifics. */
  titles: z.enum(["shown", "none"]).default("shown"),
  /** Number of blank cards at the end, for unexpected guests. */
  spares: z.coerce.number().int().min(0).max(60).default(0),
  /** "changed": only cards and slips that are missing or differ from the printed ones. */
  only: z.enum(["all", "changed"]).default("all"),
  /** The order of the index for the entrance. */
  order: z.enum(["strokes", "pinyin"]).default("strokes"),
  reading: z.enum(READING_ORDERS).default("fromLeft"),
  /** Sign-in sheets. */
  turn: z.enum(["portrait", "landscape"]).default("portrait"),
  /** Rows of the group photo; 0 = automatic. */
  rows: z.coerce.number().int().min(0).max(20).default(0),
})
export type DocumentInput = z.output<typeof documentInput>
/** Whether a document exists in this format: lists as spreadsheets, drawings as images, everything as PDF. */
export const hasFormat = ({ kind, format }: Pick<DocumentInput, "kind" | "format">): boolean =>
  format === "pdf" || (format === "xlsx" ? SHEET_KINDS : PICTURE_KINDS).includes(kind)

export type PaperSize = DocumentInput["size"]

/** The text on every page. Templates contain no text of their own. */
export type DocumentHead = {
  /** ISO 639 ("zh"), for hyphenation and the PDF's language. */
  lang: string
  title: string
  /** The title in the pieces between which a line may end. */
  titleWords: readonly string[]
  subtitle: string
  /** In the file's properties. */
  author: string
  /** "第3版 · 印制于 2027-01-10 14:03" */
  stamp: string
  /** The text "draft" for every page, or "" for a published version. */
  draft: string
  /** Contains {page} and {pages}. */
  page: string
}

export type ScheduleRow = {
  /** "上午", "下午", "晚上"; "" without a time. */
  part: string
  time: string
  /** 0 = top level; a meeting inside another one is indented. */
  depth: number
  title: string
  place: string
  people: string
  chair: string
  notes: readonly string[]
  cancelled: boolean
}
export type ScheduleDocument = {
  head: DocumentHead
  columns: { time: string; title: string; place: string; people: string; chair: string }
  /** Millimetres of the column with the part of the day. */
  partWidth: number
  days: readonly { title: string; rows: readonly ScheduleRow[] }[]
  /** Who meets where in parallel meetings that are one line above. `titles`: the times for which it holds. */
  roomsTitle: string
  rooms: readonly { titles: readonly string[]; rows: readonly { who: string; place: string }[] }[]
}

export type SchedulePicture = Pick<ScheduleDocument, "head" | "rooms" | "roomsTitle"> & {
  days: readonly {
    title: string
    rows: readonly Pick<ScheduleRow, "time" | "title" | "place" | "depth" | "cancelled">[]
  }[]
}

const SIGN_IN_COLUMNS = ["number", "name", "duty", "post", "seat", "signature", "time", "remark"] as const
export type SignInColumn = { kind: (typeof SIGN_IN_COLUMNS)[number]; title: string }
type SignInRow = {
  number: number
  name: string
  /** Points, so that no part of the name is wider than its column. */
  nameSize: number
  duty: string
  post: string
  postSize: number
  seat: string
  /** The part of the hall and the seat, one below the other. */
  seatLines: readonly string[]
  remark: string
  /** The remark, parted before and after the name in it. */
  remarkParts: readonly string[]
}
export type SignInSheet = { title: string; rows: readonly SignInRow[]; total: string }
export type SignInDocument = {
  head: DocumentHead
  flipped: boolean
  lines: readonly string[]
  /** Without those in which nobody has an entry. */
  columns: readonly SignInColumn[]
  /** Millimetres; the signature has the widest column. */
  widths: readonly number[]
  sheets: readonly SignInSheet[]
}

/** A person has as many slips as their meetings need. */
type Slip = {
  name: string
  /** Points. */
  nameSize: number
  group: string
  /** "1/2"; "" when one slip is enough. */
  part: string
  rows: readonly { time: string; title: string; place: string; seat: string }[]
  /** Size of the rows in points. */
  size: number
  /** The QR code of the personal link as SVG, or "" for none. */
  qr: string
}
export type SlipsDocument = {
  head: DocumentHead
  event: string
  hint: string
  contact: string
  /** Millimetres. */
  timeWidth: number
  slips: readonly Slip[]
}
