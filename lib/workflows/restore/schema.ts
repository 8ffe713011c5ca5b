import { z } from "zod"
import type { SendingChannel } from "@/lib/kernel/channels"

/** What becomes of the messages that wait after a restore. `discard-old` sends only those that were written since. */
export const DECISIONS = ["send", "discard-old", "discard-all"] as const
export const resumeInput = z.object({ decision: z.enum(DECISIONS) })
export type Resume = z.output<typeof resumeInput>

/** Waiting messages of one channel and subject. `isOld`: they came with the backup. */
export type HeldGroup = {
  readonly channel: SendingChannel | "webhook"
  readonly subject: string
  readonly isOld: boolean
  readonly count: number
  readonly writtenAt: Date
}

/** Begins the key of the messages that tell people of what a backup lacks. */
export const LOSS_ROUND = "restore"

/** The people of one event who are to get that message. */
export type Affected = { readonly eventId: string; readonly title: string; readonly names: readonly string[] }

/** What an installation knew before a restore replaced its database. It holds ids and digests, and no personal data. */
export const knownBeforeRestore = z.object({
  backupMadeAt: z.coerce.date(),
  /** False when the database was empty, as on a new machine. */
  knowsSent: z.boolean(),
  /** `readerId`: the participation that was told. A reminder, and what a job wrote, tells of no change and has none. */
  messages: z.array(
    z.object({
      id: z.string(),
      sentAt: z.coerce.date(),
      providerId: z.string().nullable(),
      readerId: z.string().nullish(),
    }),
  ),
  /** The participations that were told something by hand, or whose link changed something, after the backup. */
  activeIds: z.array(z.string()).default([]),
  webhooks: z.array(z.object({ id: z.string(), sentAt: z.coerce.date() })),
  digests: z.array(z.object({ digest: z.string(), until: z.coerce.date() })),
  erasures: z.array(z.object({ id: z.string(), byRule: z.boolean() })),
})
export type KnownBeforeRestore = z.output<typeof knownBeforeRestore>
