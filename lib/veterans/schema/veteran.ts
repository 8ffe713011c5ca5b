import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { FIELDS } from "@/lib/core/people/schema/fields"

/** The id of the office's one roll. */
export const ROLL_ID = "office"
/** People on the roll, with those who have died or left. */
export const MOST_VETERANS = 3000
export const LONGEST_HEALTH = 2000
export const MOST_DOOR_MINUTES = 30

/** 老干部, or 遗属: the surviving spouse of one. */
export const STANDINGS = ["veteran", "spouse"] as const
/** 离休, with honours for service before 1949, or 退休. */
export const RETIREMENTS = ["honoured", "ordinary"] as const

/** The texts that are kept of a veteran, each with its greatest length. Form, import and export follow this table. */
export const TEXT_LIMITS = {
  address: 120,
  area: 40,
  spouse: 40,
  household: 200,
  wishes: 300,
  bring: 100,
  papers: 100,
  remark: 500,
  benefits: 60,
} as const
const text = (most: number) => z.string().trim().max(most).default("")

export const veteranDetails = z.object({
  standing: z.enum(STANDINGS).default("veteran"),
  retirement: z.enum(["", ...RETIREMENTS]).default(""),
  /** As typed; `birthOf` reads it. */
  bornOn: text(20),
  address: text(TEXT_LIMITS.address),
  area: text(TEXT_LIMITS.area),
  spouse: text(TEXT_LIMITS.spouse),
  household: text(TEXT_LIMITS.household),
  wishes: text(TEXT_LIMITS.wishes),
  bring: text(TEXT_LIMITS.bring),
  papers: text(TEXT_LIMITS.papers),
  remark: text(TEXT_LIMITS.remark),
  benefits: text(TEXT_LIMITS.benefits),
  ownWay: z.boolean().default(false),
  wheelchair: z.boolean().default(false),
  escort: z.boolean().default(false),
  /** 0 = as usual. */
  doorMinutes: z.int().min(0).max(MOST_DOOR_MINUTES).default(0),
})
export type VeteranDetails = z.output<typeof veteranDetails>
export const TRANSPORT_TICKS = ["wheelchair", "escort", "ownWay"] as const
export const TEXT_FIELDS = veteranDetails
  .omit({
    standing: true,
    retirement: true,
    bornOn: true,
    ownWay: true,
    wheelchair: true,
    escort: true,
    doorMinutes: true,
  })
  .keyof().options

/** Somebody who is or was on the roll. It never holds their health remarks. Days are ISO days. */
export type Veteran = VeteranDetails & {
  readonly personId: string
  readonly name: string
  readonly phone: string
  readonly sex: "MALE" | "FEMALE" | null
  readonly unit: string
  readonly post: string
  readonly keptColumns: KeptColumns
  readonly revision: number
  /** Of their latest membership. Null: they have none any more, and are known only to a round. */
  readonly memberId: string | null
  readonly fromDay: string
  readonly untilDay: string | null
  readonly diedOn: string | null
}

export const perhapsId = z.string().max(64).default("")
export const perhapsDay = z.union([z.literal(""), calendarDay]).default("")
export const revision = z.int().min(0).max(1e9).default(0)

/** Without `bodyId` a new body is made. */
export const setUpRollInput = z.object({ bodyId: perhapsId, keeperIds: z.array(idInput).max(200).default([]) })
export const healthReadersInput = z.object({ userIds: z.array(idInput).max(200).default([]) })

export const oneVeteranInput = z.object({ personId: idInput })
/** Without `personId` the person is new. `namesake`: they are not one of those who have the same name. */
export const veteranInput = veteranDetails.extend({
  personId: perhapsId,
  revision,
  name: FIELDS.name.input,
  sex: z.preprocess((sex) => sex || null, FIELDS.sex.input),
  post: FIELDS.post.input.default(""),
  phone: FIELDS.phone.input.default(""),
  namesake: z.boolean().default(false),
})
export const knownVeteransInput = z.object({ personIds: z.array(idInput).max(500).default([]) })
export const onRollInput = oneVeteranInput.extend({ onRoll: z.boolean() })
const appointmentIds = z.array(idInput).max(500).default([])
/**
 * `spouseName`: the spouse who stays on the roll; "" = nobody. `asked`: the household's appointments that the form showed, and
 * `goAhead` those of them that were ticked.
 */
export const deathInput = oneVeteranInput.extend({
  day: calendarDay,
  spouseName: text(TEXT_LIMITS.spouse),
  spousePhone: FIELDS.phone.input.default(""),
  asked: appointmentIds,
  goAhead: appointmentIds,
})
/** `seen`: the mark that the look gave. */
export const healthInput = oneVeteranInput.extend({ text: text(LONGEST_HEALTH), seen: z.string().max(64) })

/** What the address of the roll's page may say. */
export const rollView = z.object({
  q: z.string().trim().max(60).catch(""),
  retirement: z.enum(["", ...RETIREMENTS]).catch(""),
  former: z.string().max(1).catch(""),
  page: z.coerce.number().int().min(1).max(100_000).catch(1),
})
