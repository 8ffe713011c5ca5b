import { z } from "zod"
import { CATEGORIES } from "@/lib/core/people/schema/fields"

/** 起草, 送审, 定稿, 已印制, 已发放, in their order. */
export const MATERIAL_STATES = ["draft", "review", "final", "printed", "handedOut"] as const
export const materialState = z.enum(MATERIAL_STATES)
export type MaterialState = z.output<typeof materialState>

/** `internal`: 工作秘密, which is no state secret. `secret`: 秘密, 机密 or 绝密. */
export const materialSecrecy = z.enum(["open", "internal", "secret"])
/** `numbered`: printed, and each copy has to come back. `screen`: not printed. */
export const MATERIAL_FORMS = ["printed", "numbered", "screen"] as const
export const materialForm = z.enum(MATERIAL_FORMS)
/** MEETING: those who have a seat at its meeting. */
export const AUDIENCES = ["MEETING", "PRESIDIUM", "HEADS", ...CATEGORIES] as const
export const materialAudience = z.array(z.enum(AUDIENCES)).max(AUDIENCES.length)
export const materialRole = z.enum(["reader", "collector"])

/** `eventMb`: all files of an event, so that its event file can hold them. `attachments`: of one meeting. `pageText`: the characters of a page that are searched. */
export const MATERIAL_LIMITS = {
  papers: 200,
  attachments: 30,
  versions: 30,
  copies: 9999,
  fileMb: 10,
  eventMb: 60,
  pages: 300,
  pageText: 20_000,
  note: 2000,
} as const

export type MaterialVersion = {
  readonly number: number
  readonly note: string
  readonly printed: number
  readonly holderIds: readonly string[]
  readonly file: { readonly id: string; readonly name: string; readonly pages: number } | null
}

/** Whom a copy was given. It outlasts their place on the list, and has their id so that erasure can tell them from a namesake. */
export const givenTo = z.object({ id: z.string().max(64).default(""), name: z.string().max(500).default("") })

/** Instants are ISO texts. */
export type NumberedCopy = {
  readonly number: number
  readonly version: number
  readonly holderId: string | null
  readonly holderName: string
  readonly outAt: string | null
  readonly backAt: string | null
  readonly broughtBy: string
  readonly backDoor: string
  readonly signedBy: string
  readonly signedReason: string
}

export type Material = {
  readonly id: string
  readonly eventId: string
  readonly meetingId: string | null
  readonly number: number
  readonly title: string
  readonly agendaItem: string
  readonly author: string
  readonly secrecy: z.output<typeof materialSecrecy>
  readonly form: z.output<typeof materialForm>
  readonly audience: Readonly<z.output<typeof materialAudience>>
  readonly reserve: number | null
  readonly dueOn: string
  readonly leadDays: number
  readonly state: MaterialState
  readonly version: number
  readonly readable: boolean
  readonly readUntil: string | null
  readonly revision: number
  readonly readerIds: readonly string[]
  readonly collectorIds: readonly string[]
  /** Oldest first. */
  readonly versions: readonly MaterialVersion[]
  /** By number. */
  readonly copies: readonly NumberedCopy[]
}

export type MaterialFacts = {
  /** Without attachments, of which no copy, deadline or state is kept. */
  readonly materials: readonly Material[]
}
