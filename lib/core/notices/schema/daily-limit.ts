import type { SendingChannel } from "@/lib/kernel/channels"

/** `left`: what remains once the waiting messages have gone. It is negative when they exceed the limit. */
export type DailyLimit = { readonly perDay: number; readonly left: number }

/** `count` messages of a round have to wait for a channel's limit. */
export type OverLimit = { readonly channel: SendingChannel; readonly perDay: number; readonly count: number }
