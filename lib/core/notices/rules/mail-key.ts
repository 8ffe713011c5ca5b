type Copy = { readonly noticeId: string; readonly participationId: string }

/** The round of the messages that a notice is first sent in. Their keys begin with it. */
export const noticeRound = (noticeId: string): string => `notice:${noticeId}`

/** The outbox sends one message for each key: "notice:…" about somebody's copy of a notice, and one reminder of it on a day or at a step. */
export const reminderKey = ({ noticeId, participationId }: Copy, day: string): string =>
  `remind:${noticeId}:${participationId}:${day}`

/** The copy a mail is about; null for mails about something else. */
export function copyOfKey(key: string): Copy | null {
  const [kind, noticeId, participationId] = key.split(":")
  return (kind === "notice" || kind === "remind") && noticeId && participationId ? { noticeId, participationId } : null
}
