import type { Prisma } from "@/lib/generated/prisma/client"
import { containsIgnoringCase } from "@/lib/platform/like"
import { STANDING_STATES } from "../schema/item"

/** The signers whose signature holds. */
export const SIGNED = { answer: "signed" } satisfies Prisma.SuggestionSignerWhereInput

/** The items that have been handed in, and were neither sent back nor withdrawn. */
export const HANDED_IN = { state: { in: [...STANDING_STATES] } } satisfies Prisma.SuggestionWhereInput

/** The items that the office has accepted, and so numbered. */
export const ACCEPTED = { state: { in: ["accepted", "handedOver"] } } satisfies Prisma.SuggestionWhereInput

/** The items that a person brings, has signed, or is invited to sign. */
export const ownItems = (personId: string): Prisma.SuggestionWhereInput => ({
  signers: { some: { personId, answer: { not: "declined" } } },
})

/** What a deputy may read: their own items, and those that the office has opened to all. Callers check that the person is a deputy. */
export const readableBy = (personId: string): Prisma.SuggestionWhereInput => ({
  OR: [ownItems(personId), { isOpen: true, ...ACCEPTED }],
})

/** What the desk sees: everything but the drafts of deputies. */
export const AT_DESK = {
  OR: [{ state: { not: "draft" } }, { enteredBy: { not: "" } }],
} satisfies Prisma.SuggestionWhereInput

/** The items whose title has this text. */
export const titleHas = (text: string): Prisma.SuggestionWhereInput => ({
  title: containsIgnoringCase(text),
})
