export type PassedDeadline = { readonly code: "reply_deadline_passed" }

/** People could not keep such a deadline, and it cannot be changed once it has been sent. */
export const hasDeadlinePassed = (answerBy: Date | null, now: Date): boolean => answerBy !== null && answerBy <= now
