import type { ChannelKind } from "@/lib/kernel/channels"
import { tokenAddress, usesOAuth } from "@/lib/kernel/mail-sign-in"
import { daysBetween } from "@/lib/kernel/when/days"
import type { OpenChannels } from "../schema"

/** Administrators get a mail so many days before a client secret expires. Today shows it from the first of these. */
export const SECRET_REMINDER_DAYS = [30, 7] as const

/** Every secret of Microsoft Entra expires, in its national clouds too. */
const MICROSOFT_TOKENS = /^https:\/\/login\.(?:partner\.)?microsoftonline\./i

/** `expiry` is null for a secret that expires on a day which nobody has entered. */
export type ExpiringSecret = {
  readonly kind: ChannelKind
  readonly expiry: { readonly day: string; readonly daysLeft: number } | null
}

/** The client secrets that need an administrator on the day `today`. */
export function findExpiringSecrets(open: OpenChannels, today: string): ExpiringSecret[] {
  return [...open]
    .filter(([, settings]) => usesOAuth(settings))
    .filter(([, settings]) => settings.secretExpiresOn !== "" || MICROSOFT_TOKENS.test(tokenAddress(settings)))
    .map(([kind, { secretExpiresOn: day }]) => ({
      kind,
      expiry: day === "" ? null : { day, daysLeft: daysBetween(today, day) },
    }))
    .filter(({ expiry }) => expiry === null || expiry.daysLeft <= SECRET_REMINDER_DAYS[0])
}
