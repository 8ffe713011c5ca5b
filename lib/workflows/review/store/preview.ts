import type { Writing } from "@/lib/core/contracts/change"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { collectAddressees } from "@/lib/core/notices/store/tell-people"
import { collectMessageKeys } from "@/lib/core/notices/store/written-keys"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { collectConsequences, merged } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import { settleEntries } from "@/lib/session/invitations/store/waiting-entries"
import { lockEventToRun } from "@/lib/workflows/publishing/store/lock"
import { writeProposal } from "@/lib/workflows/publishing/store/propose"
import { publish } from "@/lib/workflows/publishing/store/publish"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { loadRecipients } from "../queries/recipients"
import type { PreviewInput, ReviewPreview } from "../schema"
import { type Prepared, prepareVersion } from "./prepare"
import { previewMessages } from "./samples"
import { signShown } from "./shown"

/** As many problems as a preview names. */
const NAMED = 5

type Trial = Omit<Prepared, "proposal"> & { readonly versionId: string | null }

/** The version that is submitted already, or the next one, which would replace it. It has no id while problems block it. */
async function findVersion(writing: Writing, input: PreviewInput): Promise<Outcome<Trial>> {
  const { tx, actor, event, now } = writing
  const where = { eventId: event.id, status: { in: ["PROPOSED" as const, "CHECKED" as const] } }
  const open = input.ofSubmitted && (await tx.planVersion.findFirst({ where, select: { id: true } }))
  if (open) return accept({ event, versionId: open.id, followUps: [], blockers: [], tangled: [] })
  const prepared = await prepareVersion(writing, input)
  if (!prepared.ok) return prepared
  const { proposal, ...trial } = prepared.value
  if (trial.blockers.length + trial.tangled.length > 0) return accept({ ...trial, versionId: null })
  return accept({ ...trial, ...(await writeProposal(tx, actor, trial.event, { ...proposal, note: "" }, now)) })
}

/** Really publishes the next version, and reads what that has done and written to people. The caller rolls all of it back. */
export async function tryVersion(
  writing: Writing,
  input: PreviewInput,
  locale: Locale,
): Promise<Outcome<ReviewPreview>> {
  const { tx, actor, now } = writing
  const consequences = collectConsequences(tx)
  const addressees = collectAddressees(tx)
  const keys = collectMessageKeys(tx)
  const found = await findVersion(writing, input)
  if (!found.ok) return found
  const { event, versionId, followUps, blockers, tangled, contents } = found.value
  if (versionId) {
    await publish(tx, actor, event, versionId, now, input.answerBy)
    await settleEntries(tx, event, now)
  }
  const recipients = await loadRecipients(tx, event.id, versionId, addressees)
  return accept({
    shown: contents ? signShown(event.id, { ...contents, recipients }) : "",
    followUps,
    consequences: merged(consequences),
    blockers: [
      ...tangled.map((title) => wordsFor(locale, "refusals")("chart_goes_along", { title })),
      ...blockers.slice(0, NAMED).map(findingWords(locale, event.zone).finding),
    ],
    blockerCount: blockers.length + tangled.length,
    messages: versionId ? await previewMessages(tx, keys, input.name, now) : null,
  })
}

/** What publishing would do and send. Saves nothing. Only for those who run the event. */
export async function previewReview(
  actor: Actor,
  input: PreviewInput,
  now: Date,
  locale: Locale,
): Promise<Outcome<ReviewPreview>> {
  let preview: Outcome<ReviewPreview> | undefined
  const rolledBack = await ledgerTransaction<never, Refusal>(async (tx) => {
    preview = undefined
    const locked = await lockEventToRun(tx, actor, input.eventId)
    if (!locked.ok) return locked
    preview = await tryVersion({ tx, actor, event: locked.value.event, now }, input, locale)
    return refuse({ code: "changed_meanwhile" })
  })
  return preview ?? rolledBack
}
