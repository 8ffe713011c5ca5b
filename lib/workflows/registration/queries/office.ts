import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { countComing } from "@/lib/core/guest-list/queries/attendees"
import { loadQuestions, loadReplyForm } from "@/lib/core/guest-list/queries/questions"
import { valueText } from "@/lib/core/guest-list/rules/words"
import { ownReplyInput } from "@/lib/core/guest-list/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { baseUrl } from "@/lib/platform/base-url"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { expiryBefore, findListed } from "./entries"
import { loadMailedAddress } from "./open"

type PendingEntry = Readonly<Record<"id" | "name" | "unit" | "email" | "phone", string>> & {
  readonly guests: number
  /** The options that they have chosen. */
  readonly choices: readonly string[]
  readonly isListed: boolean
}

/** `address`: null while it is off. `isByMail`: addresses are confirmed by mail. `pending`: the oldest of `pendingCount`. */
export type RegistrationOverview = {
  readonly address: string | null
  readonly needsApproval: boolean
  readonly privacyNote: string
  readonly isByMail: boolean
  readonly isFull: boolean
  readonly unconfirmed: number
  readonly pending: readonly PendingEntry[]
  readonly pendingCount: number
}

const SHOWN = 200

/** The link's settings and the entries that await approval. Null unless the actor may edit the event's people. */
export async function registrationFor(
  actor: Actor,
  eventId: string,
  now: Date,
  locale: Locale,
): Promise<RegistrationOverview | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "people")) return null
  const link = await db().registrationLink.findUnique({ where: { eventId } })
  const where = { eventId, state: "PENDING" }
  const rows = await db().registration.findMany({ where, orderBy: [{ createdAt: "asc" }, { id: "asc" }], take: SHOWN })
  const questions = await loadQuestions(db(), eventId)
  const { places } = await loadReplyForm(db(), eventId)
  const t = wordsFor(locale, "guestList")
  const pending: PendingEntry[] = []
  for (const { id, name, unit, email, phone, reply } of rows) {
    const { guests = [], answers = {} } = ownReplyInput.safeParse(reply).data ?? {}
    const isListed = (await findListed(db(), eventId, { email, phone })) !== null
    pending.push({
      id,
      name,
      unit,
      email,
      phone,
      isListed,
      guests: guests.length,
      choices: questions.flatMap((question) =>
        question.kind === "TEXT"
          ? []
          : (answers[question.id] ?? [])
              .filter(Boolean)
              .map((value) => `${question.label} – ${valueText(question, value, t)}`),
      ),
    })
  }
  return {
    address: link?.isOn ? `${(await loadLinkAddress()) ?? baseUrl()}/r/${link.key}` : null,
    needsApproval: link?.needsApproval ?? false,
    privacyNote: link?.privacyNote ?? "",
    isByMail: (await loadMailedAddress(db())) !== null,
    unconfirmed: await db().registration.count({
      where: { eventId, state: "UNCONFIRMED", createdAt: { gt: expiryBefore(now) } },
    }),
    isFull: places !== null && (await countComing(db(), eventId)) >= places,
    pending,
    pendingCount: await db().registration.count({ where }),
  }
}
