import { z } from "zod"
import { profileInput } from "@/lib/core/office/schema"
import { ROLES, type Role } from "@/lib/kernel/actor"
import { MAX_ID_LENGTH } from "@/lib/kernel/ids"

/** Login names ignore case and character width: "ＺＨＯＵ" from an input method is "zhou". */
export const normaliseLoginName = (typed: string): string => typed.normalize("NFKC").trim().toLowerCase()

export const loginNameInput = z
  .string()
  .max(100)
  .transform(normaliseLoginName)
  .pipe(z.string().regex(/^[\p{L}\p{N}][\p{L}\p{N}._@-]{1,39}$/u))

const displayNameInput = z.string().trim().min(1).max(50)

/** Length and commonness are checked by rules/passwords.ts, which can explain the problem. */
const passwordInput = z.string().min(1).max(1000)

export const emailInput = z.string().trim().toLowerCase().pipe(z.email().max(254))

const roleInput = z.enum(ROLES)
const userIdInput = z.string().min(1).max(MAX_ID_LENGTH)
const tokenInput = z.string().min(1).max(200)

export const claimInput = z.object({
  token: tokenInput,
  loginName: loginNameInput,
  displayName: displayNameInput,
  /** For password resets and reported problems. */
  email: emailInput.nullish(),
  password: passwordInput,
  profile: profileInput.optional(),
})
export type Claim = z.output<typeof claimInput>

export const changePasswordInput = z.object({ current: passwordInput, next: passwordInput })
export type ChangePassword = z.output<typeof changePasswordInput>

export const setPasswordInput = z.object({ token: tokenInput, password: passwordInput })
export type SetPassword = z.output<typeof setPasswordInput>

/** `name`: a login name or an email address. */
export const forgottenPasswordInput = z.object({ name: z.string().trim().min(1).max(254) })
export type ForgottenPassword = z.output<typeof forgottenPasswordInput>

export const createAccountInput = z.object({
  loginName: loginNameInput,
  displayName: displayNameInput,
  role: roleInput,
  personId: userIdInput.nullable().default(null),
  email: emailInput.nullish(),
})
/** Without a login name, one is made from the pinyin of the name. */
export const newAccountInput = createAccountInput.partial({ loginName: true })
export type NewAccount = z.output<typeof newAccountInput>

export const addAccountInput = newAccountInput.extend({ invite: z.boolean().optional() })
export type AddAccount = z.output<typeof addAccountInput>

/** Each first password takes a moment to hash. */
const MOST_COLLEAGUES = 30
export const colleaguesInput = z.object({
  personIds: z.array(userIdInput).max(MOST_COLLEAGUES),
  role: roleInput.default("ORGANISER"),
})
export type ColleaguesInput = z.output<typeof colleaguesInput>

/** Each with the address that the administrator saw, because others can edit the directory. */
export const invitationsInput = z.object({
  accounts: z
    .array(z.object({ userId: userIdInput, email: emailInput }))
    .min(1)
    .max(MOST_COLLEAGUES),
})
export type InvitationsInput = z.output<typeof invitationsInput>

export const updateAccountInput = z.object({
  userId: userIdInput,
  displayName: displayNameInput,
  role: roleInput,
  personId: userIdInput.nullable(),
  /** Left out, the address stays. */
  email: emailInput.nullish(),
})
export type UpdateAccount = z.output<typeof updateAccountInput>

export const proposeEmailInput = z.object({ personId: userIdInput })
export const oneAccountInput = z.object({ userId: userIdInput })

/** A row of the accounts page. */
export type AccountRow = {
  id: string
  loginName: string
  displayName: string
  email: string | null
  role: Role
  mustChangePassword: boolean
  /** It has an invitation that still works. */
  isInvited: boolean
  secondFactor: boolean
  /** ISO instant while somebody must wait after too many wrong passwords for this account. */
  lockedUntil: string | null
  disabled: boolean
  createdAt: string
  person: { id: string; name: string; unit: string } | null
  events: readonly { id: string; title: string }[]
}
