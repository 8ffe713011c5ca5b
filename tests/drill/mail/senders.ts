import { sourcesWith } from "../../support/sources"

/** Each file that puts mail into the outbox, with the kinds of its rows. Those without a kind pass on what their callers give them. */
const SENDERS: Readonly<Record<string, readonly string[]>> = {
  "lib/cars/cars/store/tell.ts": ["cars"],
  "lib/core/guest-list/store/form.ts": ["invite"],
  "lib/core/guest-list/store/tell.ts": ["place"],
  "lib/core/leave/store/tell-decision.ts": ["decision"],
  "lib/core/notices/store/change-deadline.ts": ["reminder"],
  "lib/core/notices/store/create.ts": ["notice"],
  "lib/core/notices/store/remind-of-secrets.ts": ["account"],
  "lib/core/notices/store/remind.ts": ["reminder"],
  "lib/core/notices/store/send-due.ts": [],
  "lib/core/notices/store/tell-people.ts": [],
  "lib/core/notices/store/tell-persons.ts": [],
  "lib/day/duty/store/keep.ts": ["duty"],
  "lib/day/duty/store/write.ts": ["duty"],
  "lib/day/incidents/store/log.ts": ["incident"],
  "lib/day/materials/store/tell-attachments.ts": ["materials"],
  "lib/day/run-sheet/store/press.ts": ["delay"],
  "lib/deputies/deputy-record/store/open.ts": ["record"],
  "lib/deputies/replies/store/tell.ts": ["suggestions"],
  "lib/deputies/suggestions/store/tell.ts": ["suggestions"],
  "lib/follow-up/follow-up/store/tell.ts": ["follow-up", "suggestions"],
  "lib/follow-up/minutes/store/bulletins.ts": ["bulletin"],
  "lib/schedule/bookings/store/create.ts": ["booking"],
  "lib/schedule/bookings/store/notify.ts": ["booking"],
  "lib/schedule/bookings/store/time-away.ts": ["bookings"],
  "lib/schedule/bookings/store/update.ts": ["booking"],
  "lib/session/invitations/store/send.ts": ["calendar"],
  "lib/session/invitations/store/series.ts": ["calendar"],
  "lib/session/itineraries/store/tell-differences.ts": ["buses", "lodging", "meals", "visit"],
  "lib/session/letters/store/letters.ts": ["notice"],
  "lib/session/problems/store/tell.ts": ["problem"],
  "lib/session/shifts/store/message.ts": ["shifts"],
  "lib/session/shifts/store/remind.ts": ["shifts"],
  "lib/session/shifts/store/sign-up.ts": ["shifts"],
  "lib/session/shifts/store/write.ts": ["shifts"],
  "lib/session/tasks/store/remind.ts": ["task"],
  "lib/session/tasks/store/tell.ts": ["task"],
  "lib/session/unit-receipts/store/agents.ts": ["unit"],
  "lib/session/unit-receipts/store/chase.ts": ["reminder", "unit", "leave"],
  "lib/veterans/store/tell.ts": ["veterans"],
  "lib/workflows/account-mail/store/mail-link.ts": ["account"],
  "lib/workflows/links/store/end-all.ts": ["links"],
  "lib/workflows/mailings/store/send-reminders.ts": ["upcoming", "reminder"],
  "lib/workflows/mailings/store/test-mail.ts": ["test"],
  "lib/workflows/placeholders/store/hand-over.ts": ["unit"],
  "lib/workflows/placeholders/store/invite-named.ts": ["unit"],
  "lib/workflows/publishing/store/new-addresses.ts": ["notice"],
  "lib/workflows/publishing/store/tell-lines.ts": ["change", "coverage"],
  "lib/workflows/publishing/store/tell-staff.ts": ["staff"],
  "lib/workflows/publishing/store/unlisted.ts": ["change"],
  "lib/workflows/registration/store/mail.ts": ["registration"],
  "lib/workflows/registration/store/tell.ts": ["registration"],
  "lib/workflows/reminders/store.ts": [],
}

/** The test of the channel is sent at once, and has no row. */
export const CHANNEL_TEST = "channel-test"

export const MAIL_KINDS: readonly string[] = [...new Set([...Object.values(SENDERS).flat(), CHANNEL_TEST])].sort()

/** The files on which the table above and the sources disagree. A new sender needs a row here, and a step that makes it send. */
export function findUnlistedSenders(): string[] {
  const found = sourcesWith(
    /\{[^}]*\b(?:tellPeople|tellPersons|enqueue|enqueueWith|sendDue|DueReminder)\b[^}]*\} from "[^"]*\/(?:outbox|tell-people|tell-persons|send-due|reminders)"/,
  )
  return [
    ...found.filter((file) => !(file in SENDERS)),
    ...Object.keys(SENDERS).filter((file) => !found.includes(file)),
  ]
}
