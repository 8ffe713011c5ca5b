import { writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { fieldOfInstant, instantOfField } from "@/lib/kernel/zoned"
import { deputiesOf } from "../queries/deputies"
import { suggestionSettingsOf } from "../queries/desk"
import { intakeOf, lockItems } from "../queries/items"
import { deputyNamed, splitNames } from "../rules/names"
import { coSignersOf, leadOf, signedBy } from "../rules/signers"
import { isInOnePiece, lengthFault, partFault, textOf } from "../rules/text"
import type { DeskItemInput } from "../schema/inputs"
import type { ListedDeputy } from "../schema/intake"
import { ITEM_LIMITS, ITEM_STATES, type Item } from "../schema/item"
import { itemSubject, leaveMerges, movedOn, onDesk, onItems, type Writing } from "./desk"
import { callToSign, tellSigners } from "./tell"
import { changesText, insertDraft, type NamedSigner, overwritesOthers, signerData, twinFault, writeText } from "./texts"

/**
 * The signers on the paper, the first signer first. Those whom the item has already are not judged again, and without a list of
 * deputies any name is taken. Refusals: suggestion_without_lead, signer_mandate_ended, too_many_signers, and those of `deputyNamed`.
 */
function paperSigners(
  fields: DeskItemInput,
  deputies: readonly ListedDeputy[] | null,
  item?: Item,
): Outcome<NamedSigner[]> {
  const known = item ? signedBy(item) : []
  const leads = splitNames(fields.lead)
  if (leads.length === 0) return refuse({ code: "suggestion_without_lead", input: "lead" })
  const signers: NamedSigner[] = []
  for (const [at, typed] of [...leads, ...splitNames(fields.signers)].entries()) {
    const input = at < leads.length ? "lead" : "signers"
    const listed = deputyNamed(typed, deputies ?? [], input)
    const own = known.find(({ personId, name }) => (listed.ok ? personId === listed.value.personId : name === typed))
    if (!own && !listed.ok && deputies) return listed
    if (!own && listed.ok && !listed.value.inOffice)
      return refuse({ code: "signer_mandate_ended", input, name: listed.value.name })
    const signer = own ?? (listed.ok ? listed.value : { personId: null, name: typed, delegation: "" })
    if (!signers.some((other) => isSamePerson(other, signer))) signers.push(signer)
  }
  const most = ITEM_LIMITS.signers
  return signers.length > most ? refuse({ code: "too_many_signers", input: "signers", most }) : accept(signers)
}

const isSamePerson = (a: NamedSigner, b: NamedSigner): boolean =>
  a.personId === b.personId && (a.personId !== null || a.name === b.name)

/** Makes the signatures on paper these. Those that were given by link stay as they are, unless they are named here. */
async function writePaperSigners({ tx }: Writing, item: Item, [lead, ...others]: readonly NamedSigner[], at: Date) {
  const onPaper = { answer: "signed", signedVersion: item.version, answeredAt: at, onPaper: true }
  const isNamed = (signer: NamedSigner): boolean => others.some((other) => isSamePerson(other, signer))
  const stays = coSignersOf(item).filter((signer) =>
    isNamed(signer) ? signer.answer === "signed" : !signer.onPaper && !(lead && isSamePerson(lead, signer)),
  )
  await tx.suggestionSigner.deleteMany({
    where: { suggestionId: item.id, position: { gt: 0 }, id: { notIn: stays.map(({ id }) => id) } },
  })
  const last = item.signers.at(-1)?.position ?? 0
  await tx.suggestionSigner.createMany({
    data: others
      .filter((signer) => !stays.some((other) => isSamePerson(other, signer)))
      .map((signer, index) => ({
        ...signerData(signer),
        ...onPaper,
        suggestionId: item.id,
        position: last + 1 + index,
      })),
  })
  const first = leadOf(item)
  if (lead && !(first?.answer === "signed" && isSamePerson(first, lead)))
    await tx.suggestionSigner.updateMany({
      where: { suggestionId: item.id, position: 0 },
      data: { ...signerData(lead), ...onPaper },
    })
  await tx.suggestionSigner.updateMany({ where: { suggestionId: item.id, onPaper: true }, data: { answeredAt: at } })
}

/** Why a form cannot be written over the item that is stored; null when it can. */
function correctionFault(item: Item, input: DeskItemInput): Refusal | null {
  if (item.state === "draft" && item.enteredBy === "") return { code: "no_such_suggestion" }
  if (item.state === "withdrawn") return movedOn(item).refusal
  if (overwritesOthers(item, textOf(input), input.seen)) return { code: "suggestion_changed_meanwhile" }
  const isSettled = item.state === "accepted" || item.state === "handedOver"
  const byLink = signedBy(item).some(({ onPaper }) => !onPaper)
  return isSettled && byLink && !input.wordingOnly && changesText(item, textOf(input))
    ? { code: "suggestion_wording_only" }
    : null
}

/** A correction is a new version. Unless it only mends the wording, those who signed by link are asked again. */
async function correctText(writing: Writing, item: Item, input: DeskItemInput): Promise<void> {
  const { tx } = writing
  const text = textOf(input)
  const signedVersion = await writeText(writing, item, text)
  const ofItem = { suggestionId: item.id, answer: "signed" }
  await tx.suggestionSigner.updateMany({ where: { ...ofItem, onPaper: true }, data: { signedVersion } })
  const followed = await tx.suggestionAssignment.findMany({ where: { suggestionId: item.id }, select: { id: true } })
  await tx.followUpItem.updateMany({
    where: { sourceKind: "suggestion", sourceId: { in: followed.map(({ id }) => id) } },
    data: { title: text.title, changedAt: writing.now },
  })
  const byLink = signedBy(item).filter(({ onPaper }) => !onPaper)
  const lapsed = input.wordingOnly ? [] : byLink.filter(({ position }) => position > 0)
  await tx.suggestionSigner.updateMany({
    where: { id: { in: lapsed.map(({ id }) => id) } },
    data: { answer: "invited" },
  })
  await callToSign(writing, { ...item, text }, lapsed, ({ t }) => t("mail.signAgain"))
  const others = byLink.filter((signer) => !lapsed.includes(signer))
  await tellSigners(writing, { ...item, text }, others, ({ t }) => t("mail.corrected"))
}

/** When the paper counts as received. The time of what a deputy has handed in by link is the server's, and stays. */
async function receivedAt({ tx, now }: Writing, item: Item | undefined, typed: string): Promise<Outcome<Date>> {
  const { zone } = await officeSettingsOf(tx)
  const before = item?.handedInAt
  if (before && (item.enteredBy === "" || typed === "" || typed === fieldOfInstant(before, zone))) return accept(before)
  const at = typed === "" ? now : instantOfField(typed, zone)
  return at && at <= now ? accept(at) : refuse({ code: "received_in_future", input: "receivedAt" })
}

/**
 * Enters an item for a deputy, or corrects one. A motion is entered also when it is late or short, because the desk must decide on
 * it. Refusals: no_such_intake, motion_needs_session, suggestion_sent_twice, and those of the functions above, `lengthFault` and `partFault`.
 */
export const saveAtDesk = (actor: Actor, input: DeskItemInput, now: Date) =>
  onDesk<{ itemId: string; isDraft: boolean }>(actor, now, async (writing) => {
    const { tx } = writing
    const { itemId: id, contact, delegation } = input
    const text = textOf(input)
    const [before] = await lockItems(tx, [id])
    const row = await tx.suggestionIntake.findUnique({ where: { id: before?.intake.id ?? input.intakeId } })
    if (!row) return refuse({ code: "no_such_intake" })
    const isOpen = !before || before.state === "draft"
    const isDraft = isOpen && input.asDraft
    const kind = isOpen || (before.enteredBy !== "" && before.number === "") ? input.kind : before.kind
    const staysInOnePiece = !isOpen && isInOnePiece(before.kind, before.text) && isInOnePiece(kind, text)
    const isWhole = !isDraft && !staysInOnePiece && (row.kind !== "ledger" || text.title === "")
    const longest =
      before && !changesText(before, text) ? ITEM_LIMITS.text : (await suggestionSettingsOf(tx)).longestText
    const fault =
      (before && correctionFault(before, input)) ??
      lengthFault(text, longest) ??
      (isWhole ? partFault(kind, text) : null)
    if (fault) return refuse(fault)
    if (kind === "motion" && row.kind === "between") return refuse({ code: "motion_needs_session", input: "kind" })
    const at = await receivedAt(writing, before, input.receivedAt)
    if (!at.ok) return at
    const signers = paperSigners(input, await deputiesOf(tx, intakeOf(row), at.value), before)
    if (!signers.ok) return signers
    const [lead] = signers.value
    if (!lead) throw new Error("A list of signers has no first one.")
    const ownLead = before?.enteredBy === "" ? leadOf(before) : undefined
    if (ownLead && !isSamePerson(ownLead, lead))
      return refuse({ code: "lead_is_fixed", input: "lead", name: ownLead.name })

    if (!before) await insertDraft(writing, { id, intakeId: row.id, kind, enteredBy: actor.name }, text, lead)
    else if (changesText(before, text)) await correctText(writing, before, input)
    const [item] = await lockItems(tx, [id])
    if (!item) throw new Error("The item that was just written is missing.")
    await writePaperSigners(writing, item, signers.value, at.value)
    const handedIn = isDraft ? {} : { handedInAt: at.value, ...(isOpen ? { state: "handedIn" } : {}) }
    const wasMotion = item.wasMotion && kind === "suggestion"
    await tx.suggestion.updateMany({ where: { id }, data: { kind, wasMotion, contact, delegation, ...handedIn } })
    const twin = isOpen && !isDraft && (await twinFault(tx, { text, id, intake: item.intake }, lead.personId))
    if (twin) return refuse(twin)
    const after = { names: signers.value.map(({ name }) => name), version: item.version, _unlisted: true }
    await writeAudit(tx, actor, {
      action: isOpen ? "suggestion.enter" : "suggestion.correct",
      subject: itemSubject(item),
      after,
    })
    return accept({ itemId: id, isDraft })
  })

/** Deletes what staff have entered by mistake. Refusals: suggestion_is_deputys, suggestion_is_followed. */
export const deleteItems = (actor: Actor, { itemIds }: { itemIds: readonly string[] }, now: Date) =>
  onItems<null>(actor, { itemIds, states: ITEM_STATES }, now, async ({ tx }, items) => {
    const own = items.find(({ enteredBy }) => enteredBy === "")
    if (own) return refuse({ code: "suggestion_is_deputys", title: own.text.title })
    const followed = await tx.suggestion.findFirst({
      where: { id: { in: [...itemIds] }, assignments: { some: { endedOn: "", followUpId: { not: null } } } },
      select: { title: true },
    })
    if (followed) return refuse({ code: "suggestion_is_followed", ...followed })
    await leaveMerges(tx, items)
    await tx.suggestion.deleteMany({ where: { id: { in: [...itemIds] } } })
    for (const item of items) await writeAudit(tx, actor, { action: "suggestion.delete", subject: itemSubject(item) })
    return accept(null)
  })
