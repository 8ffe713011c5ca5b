import { z } from "zod"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import type { DocumentHead } from "../schema"
import type { BadgeSheets } from "./badges"
import type { ReportBallot } from "./ballot"

export type ReportTable = {
  readonly kind: "table"
  readonly title: string
  /** `width`: its part of the page's width, in about characters. `byHand`: printed although it is empty, to be filled in. */
  readonly columns: readonly { readonly header: string; readonly width: number; readonly byHand?: boolean }[]
  readonly rows: readonly (readonly (string | number)[])[]
  /** Rows are high enough to be written in by hand. */
  readonly handwritten?: boolean
  /** Stands above the table on each page after its first. */
  readonly continued?: string
}

/** A hall in seat units, with a label on each seat, named places, and ways that end in an arrow. */
export type ReportMap = {
  readonly kind: "map"
  readonly width: number
  readonly height: number
  readonly seats: readonly { readonly x: number; readonly y: number; readonly label: string; readonly tone: number }[]
  readonly places: readonly { readonly x: number; readonly y: number; readonly label: string }[]
  readonly ways: readonly (readonly (readonly [x: number, y: number])[])[]
}

/** A chart of horizontal bars, each with its label and its count. */
export type ReportBars = {
  readonly kind: "bars"
  readonly title: string
  readonly bars: readonly { readonly label: string; readonly count: number }[]
}

export type ReportBlock =
  /** `aloud`: large, to be read out. `page`: a heading on a new page. */
  | { readonly kind: "heading" | "text" | "aloud" | "page"; readonly text: string }
  /** 主送机关 or a salutation, without its colon. */
  | { readonly kind: "addressee"; readonly text: string }
  /** 落款: who issues the paper, and its day in words. `sealed` leaves room for a seal. */
  | { readonly kind: "closing"; readonly issuer: string; readonly date: string; readonly sealed?: boolean }
  /** A step of a host script, in large type and on one page where it fits. */
  | { readonly kind: "script"; readonly title: string; readonly text: string }
  | ({ readonly kind: "certificate" } & Readonly<Record<"title" | "name" | "text" | "foot", string>>)
  /** A page of its own, to be read from afar. */
  | ({ readonly kind: "sign" } & Readonly<Record<"head" | "title" | "text", string>>)
  /** `whole`: kept on one page where it fits. */
  | {
      readonly kind: "facts"
      readonly whole?: boolean
      readonly rows: readonly (readonly [label: string, value: string])[]
    }
  | { readonly kind: "signatures"; readonly labels: readonly string[] }
  | ReportBallot
  | BadgeSheets
  /** The title of the next paper in a file of several, on a new page. */
  | { readonly kind: "title"; readonly words: readonly string[]; readonly subtitle: string }
  /** Cards to cut apart; `qr` is SVG. Without it, `code` stands large in its place. */
  | {
      readonly kind: "badges"
      readonly event: string
      readonly badges: readonly Readonly<Record<"title" | "name" | "line" | "qr" | "code", string>>[]
    }
  /** Cards to cut apart and stick on the envelopes of room keys. */
  | {
      readonly kind: "keys"
      readonly event: string
      readonly keys: readonly Readonly<Record<"name" | "group" | "hotel" | "room" | "line", string>>[]
    }
  | ReportTable
  | ReportMap
  | ReportBars

/** A paper of sentences, tables and signatures (templates/report.typ). As a workbook it has one sheet for each table. */
export type ReportPaper = {
  readonly title: string
  readonly subtitle: string
  readonly blocks: readonly ReportBlock[]
  /** A paper of prose, in the type and margins of GB/T 9704 but without a red head (templates/official.typ). */
  readonly official?: boolean
  /** Its workbook is handed over as it is: each sheet is ruled, below the title and the paragraphs. Others are bare, to be read in again. */
  readonly headsSheets?: boolean
  /** With any, the paper is marked as a draft and lists them on its first page. */
  readonly gaps?: readonly PaperGap[]
  readonly size?: "a4" | "a5"
  readonly landscape?: boolean
  /** A word across every page: 票样, 已作废. */
  readonly mark?: string
}

/** What the templates and the Word file are made from. `gapLines`: a heading and the gaps, or nothing. */
export type PrintedReport = Omit<ReportPaper, "gaps"> & {
  readonly head: DocumentHead
  readonly gapLines: readonly string[]
}

export const reportFormat = z.enum(["pdf", "xlsx", "docx"]).default("pdf")
export type ReportFormat = z.output<typeof reportFormat>

/** A report with pages for each person. `ids`: the participations that have any. `build` makes the report for some of them. */
export type PersonalReport = {
  readonly ids: readonly string[]
  readonly build: (ids: readonly string[]) => ReportPaper
}
