import { z } from "zod"
import { JOIN_LIMITS } from "@/lib/kernel/joining/details"

/** Spaces and control characters are refused, because `URL` would drop or encode them and a mail would cut the link there. */
const isWebAddress = (text: string): boolean =>
  /^https?:\/\/[^\s\p{C}/\\][^\s\p{C}]*$/iu.test(text) && z.url().safeParse(text).success

/** The address at which people join a meeting online, kept as it was typed. "" = none. */
export const joinUrlInput = z
  .string()
  .trim()
  .max(JOIN_LIMITS.joinUrl)
  .refine((text) => text === "" || isWebAddress(text))

/** A link as it is stored. Erasure may have put a pseudonym, which has spaces, in place of a name in it. */
export const storedJoinUrl = z
  .string()
  .max(JOIN_LIMITS.joinUrl)
  .refine((text) => joinUrlInput.safeParse(text.replaceAll(" ", "")).success)

const line = (limit: number): z.ZodOptional<z.ZodString> =>
  z
    .string()
    .trim()
    .max(limit)
    .regex(/^[^\r\n]*$/)
    .optional()

/** The joining details in a form. `editJoinDetails` says what becomes of those that are left out. */
export const joinInputs = {
  joinUrl: joinUrlInput.optional(),
  joinNumber: line(JOIN_LIMITS.joinNumber),
  joinPasscode: line(JOIN_LIMITS.joinPasscode),
  joinDialIn: line(JOIN_LIMITS.joinDialIn),
}

const stored = z.string().optional()
/** The joining details in a stored format, which leaves out the empty ones. */
export const frozenJoinDetails = { joinUrl: stored, joinNumber: stored, joinPasscode: stored, joinDialIn: stored }
