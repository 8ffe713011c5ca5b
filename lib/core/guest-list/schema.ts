import { z } from "zod"
import { idInput, isoDay } from "@/lib/core/events/schema"
import { FIELDS, NAME_LIMIT } from "@/lib/core/people/schema/fields"

/** The options of the first three can stand for sessions. A MEAL is a choice that the caterer's list counts. */
export const QUESTION_KINDS = ["CHOICE", "MULTIPLE", "YES_NO", "MEAL", "TEXT"] as const
export type QuestionKind = (typeof QUESTION_KINDS)[number]
export const mayNameSessions = (kind: QuestionKind): boolean => kind !== "MEAL" && kind !== "TEXT"

/** The labels of the options of a YES_NO. */
export const YES = "yes"
export const NO = "no"

/** `questions`: of one event. `options`: of one question. `guests`: of one host. `label` and `text`: characters. */
export const GUEST_LIST_LIMITS = { questions: 40, options: 60, guests: 9, party: 12, label: 200, text: 1000 } as const

export const REPLIES = ["COMING", "DECLINED", "NONE"] as const
export type Reply = (typeof REPLIES)[number]
/** What somebody answers for a member of their party. SAME: as they reply themselves. */
export const MEMBER_REPLIES = ["SAME", "COMING", "DECLINED"] as const
export type MemberReply = (typeof MEMBER_REPLIES)[number]
/** ASKED: a request to be away waits for approval. REPLACED: a substitute comes. WAITING: they would come, but the event is full. */
export const REPLY_STATES = [...REPLIES, "ASKED", "REPLACED", "WAITING"] as const
export type ReplyState = (typeof REPLY_STATES)[number]

/** `day`: the ISO day of its start in the draft; null without a time. */
type OptionSession = { readonly id: string; readonly title: string; readonly kind: string; readonly day: string | null }
export type Option = {
  readonly id: string
  readonly label: string
  readonly places: number | null
  readonly sessions: readonly OptionSession[]
  /** The published plan has cancelled all its sessions, so it is no choice. Its answers count again if one is restored. */
  readonly isCancelled?: boolean
}
export type Question = {
  readonly id: string
  readonly label: string
  readonly kind: QuestionKind
  readonly heading: string
  readonly isAsked: boolean
  readonly options: readonly Option[]
  /** The session at which a MEAL is served. Null: at every meal. */
  readonly servedAt: OptionSession | null
}

/** `value`: the id of an option, or a text. */
export type Answer = {
  readonly id: string
  readonly questionId: string
  readonly value: string
  readonly isWaiting: boolean
  /** The answer whose place they keep while this one waits. */
  readonly replacesId?: string | null
  /** They have leave from the sessions of the option. */
  readonly isExcused?: boolean
}

/** All that somebody has answered. A guest without a reply of their own has their host's, unless they come to nothing. */
export type Attendee = {
  readonly id: string
  readonly personId: string
  readonly name: string
  readonly isUnnamed: boolean
  readonly guestOfId: string | null
  readonly partnerId: string | null
  readonly reply: ReplyState
  /** They have a row in `Presence` about the whole event. */
  readonly hasReplied: boolean
  /** They are a guest without a reply of their own. */
  readonly followsHost?: boolean
  readonly absentDays: readonly string[]
  readonly answers: readonly Answer[]
}

/** Values by question id. An empty list withdraws the answer. */
export type Answers = Readonly<Record<string, readonly string[]>>
/** `id`: they are on the list already. `name` "": it is not known. */
export type WantedGuest = {
  readonly id?: string
  readonly name: string
  readonly reply?: MemberReply
  readonly answers?: Answers
  readonly diet?: string
}

/** A change of somebody's answers. What is undefined stays. `guests` is their whole party. */
export type Wanted = {
  readonly id: string
  readonly reply?: Reply | "WAITING"
  readonly absentDays?: readonly string[]
  readonly answers?: Answers
  readonly guests?: readonly WantedGuest[]
  /** They were added in this transaction. */
  readonly isNew?: boolean
}

/** `party`: the guests that they had. `stated`: the part of `wanted` that was said, and does not only follow from another answer. */
export type AnswerChange = {
  readonly before: Attendee
  readonly wanted: Wanted
  readonly stated: Omit<Wanted, "id">
  readonly party: readonly Attendee[]
}

/** What may have freed or taken places. `newAnswerIds`: the answers that this edit has written. */
export type Touched = Readonly<Record<"optionIds" | "participationIds" | "newAnswerIds", readonly string[]>>

/** For one option. `waiting`: the ids of the answers that wait for a place, the next first. */
export type Demand = { readonly taken: number; readonly waiting: readonly string[] }

/** Somebody came on this ISO day. `isAtDesk`: the front desk checked them in, and not only the door of a session. */
export type Arrival = { readonly id: string; readonly day: string; readonly at: Date; readonly isAtDesk: boolean }

/** A host who waits for a place at the event. `size` includes their guests. */
export type WaitingParty = { readonly id: string; readonly size: number }

export type ReplyForm = {
  isOpen: boolean
  lastDay: string
  places: number | null
  mostGuests: number
  guestsAtId: string | null
}

export type AnswersRefusal =
  | { readonly code: "no_such_person" | "no_such_question" | "no_such_day" | "guest_brings_guest" | "party_too_large" }
  | { readonly code: "answer_not_offered"; readonly question: string }

const label = z.string().trim().min(1).max(GUEST_LIST_LIMITS.label)
const values = z.array(z.string().trim().max(GUEST_LIST_LIMITS.text)).max(GUEST_LIST_LIMITS.options)

/** One column of the table, for one person or many. `column`: "reply", "days", "guests" or the id of a question. */
export const answerCellsInput = z.object({
  eventId: idInput,
  ids: z.array(idInput).min(1).max(20_000),
  column: z.string().max(64),
  values,
})
export type AnswerCells = z.output<typeof answerCellsInput>

/** Withdraws a sign-up, or exchanges it for another option of the same question. */
export const changeSignUpInput = z.object({
  eventId: idInput,
  participationId: idInput,
  optionId: idInput,
  newOptionId: idInput.nullable().default(null),
})
export type ChangeSignUp = z.output<typeof changeSignUpInput>

/** `id` null: it is new. */
export const questionInput = z.object({
  eventId: idInput,
  id: idInput.nullable(),
  label,
  kind: z.enum(QUESTION_KINDS),
  isAsked: z.boolean(),
  servedAtId: idInput.nullish(),
  options: z
    .array(
      z.object({
        id: idInput.nullable(),
        label,
        places: z.int().min(0).max(100_000).nullable(),
        meetingIds: z.array(idInput).max(100),
      }),
    )
    .max(GUEST_LIST_LIMITS.options),
})
export type QuestionInput = z.output<typeof questionInput>

export const replyFormInput = z.object({
  eventId: idInput,
  isOpen: z.boolean().default(false),
  lastDay: z.union([isoDay, z.literal("")]).default(""),
  places: z.int().min(1).max(100_000).optional(),
  mostGuests: z.coerce.number().int().min(0).max(GUEST_LIST_LIMITS.guests),
  guestsAtId: z.union([idInput, z.literal("")]).default(""),
})

export const inviteInput = z.object({
  eventId: idInput,
  body: z.string().trim().max(2000).default(""),
  /** Also those who have replied. */
  toAll: z.boolean().default(false),
})

const answers = z.record(idInput, values)

/** Somebody who puts themselves on the list, by registering or at the front desk. */
export const newcomerInput = z.object({
  name: z.string().trim().min(1).max(NAME_LIMIT),
  unit: FIELDS.unit.input.default(""),
  email: FIELDS.email.input.default(""),
  phone: FIELDS.phone.input.default(""),
})
export type Newcomer = z.output<typeof newcomerInput>

/** What an attendee sends from their link. `days`: those on which they come. */
export const ownReplyInput = z.object({
  reply: z.enum(["COMING", "DECLINED"]),
  days: z.array(isoDay).max(60).optional(),
  answers,
  /** A listed guest who is left out stays as they are. A new one follows their host. */
  guests: z
    .array(
      z.object({
        id: idInput.optional(),
        name: z.string().trim().max(NAME_LIMIT),
        reply: z.enum(MEMBER_REPLIES).optional(),
        answers,
        diet: FIELDS.diet.input,
      }),
    )
    .max(GUEST_LIST_LIMITS.guests),
  /** For the partners whom they answer for. Without a `reply`, the partner's stays. */
  partners: z
    .array(
      z.object({
        id: idInput,
        reply: z.enum(MEMBER_REPLIES).optional(),
        answers,
        diet: FIELDS.diet.input,
      }),
    )
    .max(GUEST_LIST_LIMITS.party)
    .optional(),
  diet: FIELDS.diet.input,
  accessNeeds: FIELDS.accessNeeds.input,
})
export type OwnReply = z.output<typeof ownReplyInput>

/** How many places a session has, how many are taken, and how many people wait for one. */
export type SessionPlaces = Readonly<Record<"places" | "taken" | "waiting", number>>
