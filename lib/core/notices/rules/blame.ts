import type { FailureCause } from "@/lib/kernel/channels"

/** So many recipients refused in a row point to the sending account. It takes more when each answer names its recipient. */
const IN_A_ROW = { usual: 3, ofRecipients: 10 }

/** What a provider's refusal of one message suggests. It may be misread. */
export type Hint = {
  /** The fault of the sending account that the words name, "other" for one without a name, or null. */
  readonly ofAccount: FailureCause | "other" | null
  /** The step and the words both point to the recipient. */
  readonly isOfRecipient: boolean
}

/** What has happened to the channel's other messages. */
export type Evidence = {
  /** How many other recipients have been refused since a message was last accepted. */
  readonly othersRefused: number
  /** Another message has been accepted while this one was queued. */
  readonly isAmongAccepted: boolean
  /**
   * This message was refused before, and since then others have been accepted, all at their first try. When an account
   * recovers, refused messages are accepted too.
   */
  readonly isOvertaken: boolean
  /** The attempts that this message has used. */
  readonly attempts: number
}

/**
 * `message`: the refusal is proven to concern this message alone. `account`: it is taken to concern all, and the message is kept.
 * `open`: nothing shows yet, so the message is tried again and the channel goes on.
 */
export type Blame = "message" | "account" | "open"

/** Decides whom a refusal concerns. Words can make a message wait, but only other messages can prove that it is at fault. */
export function assignBlame({ ofAccount, isOfRecipient }: Hint, evidence: Evidence): Blame {
  const { othersRefused, isAmongAccepted, isOvertaken, attempts } = evidence
  if (othersRefused + 1 >= (isOfRecipient ? IN_A_ROW.ofRecipients : IN_A_ROW.usual)) return "account"
  // A server may permit some recipients and not others, as one does that relays only to its own domains.
  const mayBeSelective = ofAccount === null || ofAccount === "permission"
  // A quota or a full mailbox can let one message through and close again, so there it takes a second proof.
  if (isOvertaken && (mayBeSelective || attempts > 0)) return "message"
  return ofAccount === null || (mayBeSelective && isAmongAccepted) ? "open" : "account"
}
