// After a restore the jobs write again what they wrote since the backup, often under new keys. Such a message is known by its words.

/** SQL over an outbox row: a digest of its kind, its reader and its words. */
export const MESSAGE_DIGEST = `encode(sha256(convert_to(
  concat_ws(E'\\n', kind, payload->>'to', payload->>'phone', payload->>'subject', payload->>'text'), 'UTF8')), 'hex')`

/** For so many hours the same words are the same reminder. It is less than a day, because some reminders are repeated daily. */
export const SAME_REMINDER_HOURS = 20
