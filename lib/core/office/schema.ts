import { z } from "zod"
import { NO_LINKS, parseLinkAddress } from "@/lib/kernel/link-address"
import { LOCALES } from "@/lib/kernel/locale"
import { CLOCKS, DEFAULT_PROFILE, ORGANISATION_KINDS } from "@/lib/kernel/office-profile"
import { SEVERITY_CHOICES } from "@/lib/kernel/severity"
import { knownZone } from "@/lib/kernel/zones"
import { OPTIONAL_AREAS } from "./schema/areas"

const months = z.number().int().min(0).max(600).default(0)
const minuteOfDay = z.number().int().min(0).max(1440)

/** The characters of a holiday's name, its days, and the holidays of a year. Event files have the same limits. */
export const HOLIDAY_LIMITS = { name: 40, days: 31, inYear: 20 } as const

const isoDays = z.array(z.string().regex(/^\d{4}-\d{2}-\d{2}$/)).max(HOLIDAY_LIMITS.days)
/**
 * One item of the State Council's yearly notice: its days off, and the weekend days that are worked for them (调休). Outside
 * China it is a public holiday from a calendar file.
 */
const holiday = z.object({
  name: z.string().max(HOLIDAY_LIMITS.name),
  off: isoDays,
  worked: isoDays,
  fromFile: z.literal(true).optional(),
})
export type Holiday = z.output<typeof holiday>

/** What the office has entered into its calendar: ISO day → the office works, and year → the holidays of that year's notice. */
export type OwnDays = Readonly<Record<string, boolean | Holiday[]>>

/** The organisation's language, region and kind (lib/kernel/office-profile.ts). */
export const profileInput = z.object({
  language: z.enum(LOCALES).default(DEFAULT_PROFILE.language),
  country: z
    .string()
    .regex(/^[A-Z]{2}$/)
    .default(DEFAULT_PROFILE.country),
  zone: z.string().max(60).refine(knownZone).default(DEFAULT_PROFILE.zone),
  organisation: z.enum(ORGANISATION_KINDS).default(DEFAULT_PROFILE.organisation),
})

/** Three years, so that a weekly series of the most dates fits even if it begins next year. */
export const MOST_DAYS_BOOKED_AHEAD = 1100

/** The settings of the whole office, stored once. */
export const officeSettings = profileInput.extend({
  /** Absent while the office follows its country. */
  clock: z.enum(CLOCKS).optional(),
  /** Name of the office, the heading of the weekly list: 县人大常委会办公室 */
  name: z.string().trim().max(60).default(""),
  /** The number to ring about anything outside an event. */
  contactPhone: z.string().trim().max(30).default(""),
  /** Working hours in minutes after local midnight. Proposed times lie within them. */
  dayFrom: minuteOfDay.default(8 * 60),
  dayTo: minuteOfDay.default(18 * 60),
  /** How many days ahead a room may be booked. */
  bookAhead: z.number().int().min(1).max(MOST_DAYS_BOOKED_AHEAD).default(MOST_DAYS_BOOKED_AHEAD),
  /** What differs from the calendar of holidays and 调休 that comes with the product (`chinese-days`); see `OwnDays`. */
  ownDays: z
    .record(
      z.string().regex(/^\d{4}(-\d{2}-\d{2})?$/),
      z.union([z.boolean(), z.array(holiday).max(HOLIDAY_LIMITS.inYear)]),
    )
    .default({}),
  /** Code of a finding → its severity in events that did not choose one. */
  severities: z.record(z.string().max(40), z.enum(SEVERITY_CHOICES)).default({}),
  /** Kind of meeting (lib/core/meetings/schema/kinds.ts) → the office's own name for it. */
  kindNames: z
    .record(z.string().max(40), z.string().trim().max(20))
    .transform((names) => Object.fromEntries(Object.entries(names).filter(([, name]) => name !== "")))
    .default({}),
  /** The account that checks a small meeting before its notice goes out; "" = nobody does. A body may say otherwise. */
  meetingCheckerId: z.string().max(64).default(""),
  /** Whether somebody may approve their own request (queries/own-approval.ts). */
  selfApproval: z.boolean().default(false),
  /** The areas that the office does without. */
  areasOff: z.array(z.enum(OPTIONAL_AREAS)).max(OPTIONAL_AREAS.length).default([]),
  /** A new installation has not been told yet which areas the office needs. */
  asksForAreas: z.boolean().default(false),
  /**
   * Whether the directory and the calendar belong to the whole office. "unasked" and "off" are of upgraded installations, in which each
   * account sees only what it keeps.
   */
  sharing: z.enum(["unasked", "off", "on"]).default("unasked"),
  /** A new installation shows the steps of setting up on Today, until they are done or put away. */
  settingUp: z.boolean().default(false),
  /** Lists show phones as 138****5678; whoever wants the whole number is recorded. */
  maskPhones: z.boolean().default(true),
  /** Whether an unknown phone is asked for four digits before it acts by a link (docs/design/access.md). A new installation begins with it. */
  asksDigits: z.boolean().default(false),
  /** The origin at which phones reach the server, `NO_LINKS`, or "" while unanswered. Read it with `loadLinkAddress`. */
  linkAddress: z
    .string()
    .max(200)
    .refine((text) => text === "" || text === NO_LINKS || parseLinkAddress(text) === text)
    .default(""),
  /** Months after which entries of the audit log are removed, six at least; 0 = never. */
  auditMonths: months,
  /** Months after their last event when people are erased; 0 = never. */
  eraseMonths: months,
  /** ISO day on which that rule was set: it is announced first. Set by the store. */
  eraseSince: z
    .string()
    .regex(/^(\d{4}-\d{2}-\d{2})?$/)
    .default(""),
})
export type OfficeSettings = z.output<typeof officeSettings>

export const areasInput = z.object({ on: z.array(z.enum(OPTIONAL_AREAS)).max(OPTIONAL_AREAS.length) })
export type AreasInput = z.output<typeof areasInput>

/** Names a key of back-ups without giving it away (lib/cli/backup-key.ts). */
export const keyKeptInput = z.object({ fingerprint: z.string().regex(/^[0-9a-f]{32}$/) })
export type KeyKept = z.output<typeof keyKeptInput>
