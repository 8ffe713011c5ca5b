import { accept, type Outcome, type Refusal } from "./outcome"

declare const content: unique symbol

/**
 * A large plain value as JSON in UTF-8. The web server passes it on unread, where it would spend half a second on copying and
 * serialising thousands of rows.
 */
export type Encoded<T> = Uint8Array & { readonly [content]?: T }

/** Encodes the value of an outcome, which must hold nothing that JSON loses (dates, maps). Refusals stay as they are. */
export const encodeOutcome = <T, R extends Refusal>(outcome: Outcome<T, R>): Outcome<Encoded<T>, R> =>
  outcome.ok ? accept(new TextEncoder().encode(JSON.stringify(outcome.value))) : outcome

/** The outcome that `encodeOutcome` was given. */
export const decodeOutcome = <T, R extends Refusal>(outcome: Outcome<Encoded<T>, R>): Outcome<T, R> =>
  outcome.ok ? accept<T>(JSON.parse(new TextDecoder().decode(outcome.value))) : outcome
