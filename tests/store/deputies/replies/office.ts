import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { signerOfLink, unitOfLink } from "@/lib/deputies/replies/queries/access"
import { handlingsWhere } from "@/lib/deputies/replies/queries/handlings"
import type { HandlingActor, SignerActor, UnitActor } from "@/lib/deputies/replies/schema/handling"
import { ratingInput, replyInput } from "@/lib/deputies/replies/schema/inputs"
import { rate } from "@/lib/deputies/replies/store/ratings"
import { saveReply } from "@/lib/deputies/replies/store/replies"
import { readItems } from "@/lib/deputies/suggestions/queries/items"
import type { ItemUnit } from "@/lib/deputies/suggestions/schema/item"
import { assignUnits } from "@/lib/deputies/suggestions/store/assign"
import { enterItems, ledgerIntake } from "@/lib/deputies/suggestions/store/enter"
import type { UserActor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db, inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { accepted } from "@/tests/store/workflows/publishing/flow"

const HANDED_ON = "2026-03-10"
export const on = (day: string): Date => new Date(`${day}T02:00:00Z`)

async function linkOf(desk: UserActor, holder: LinkHolder) {
  accepted(await issueStandingLink(desk, holder, on(HANDED_ON)))
  const [{ path }] = await standingLinksFor(desk, holder)
  return standingLinkByToken(path.slice("/s/".length))
}

export const unitLink = async (desk: UserActor, unit: string): Promise<UnitActor> =>
  unitOfLink(await linkOf(desk, { unit }))

/** A new deputy, behind their standing link. */
export async function deputy(desk: UserActor, name: string, phone: string): Promise<SignerActor> {
  const { id } = await db().person.create({ data: { name, phone, email: `${phone}@example.org` } })
  await db().body.create({ data: { name: `${name}所在`, kind: "list", members: { create: { personId: id } } } })
  return signerOfLink(await linkOf(desk, { personId: id }))
}

/** An item of these signers that the desk has handed to these units. Returns the ids of its assignments. */
export const handed = async (desk: UserActor, signers: SignerActor[], ...units: ItemUnit[]): Promise<string[]> =>
  accepted(
    await inTransaction(async (tx) => {
      const intakeId = await ledgerIntake(tx, { title: "县十九届人大一次会议", year: 2026 })
      const number = String((await tx.suggestion.count()) + 1)
      const [{ id }] = await enterItems(tx, desk.name, [
        {
          intakeId,
          number,
          text: { title: `关于第${number}件事的建议`, grounds: "路面破损。", plan: "请尽快修复。" },
          signers: signers.map(({ personId, name }) => ({ personId, name })),
          handedInAt: on(HANDED_ON),
          handedOverOn: HANDED_ON,
          units: [],
        },
      ])
      const [item] = await readItems(tx, { id })
      return accept(
        accepted(await assignUnits(tx, desk, item, { units, day: HANDED_ON, supervisorId: desk.id }, on(HANDED_ON))),
      )
    }),
  )

export const partOf = async (id: string) => (await handlingsWhere(db(), { id }))[0]

export const followUpOf = async (id: string) =>
  db().followUpItem.findFirstOrThrow({ where: { sourceId: id, sourceKind: "suggestion" } })

export const reply = (by: HandlingActor, assignmentId: string, day: string, more: object = {}) =>
  saveReply(
    by,
    replyInput.parse({
      assignmentId,
      replyId: newId(),
      replyClass: "A",
      text: "已修复。",
      signedBy: "高志远",
      ...more,
    }),
    on(day),
  )

/** Rates the latest reply, unless `more` names another row. */
export async function rated(by: HandlingActor, assignmentId: string, day: string, more: object = {}) {
  const rowId = (await partOf(assignmentId)).replies.at(-1)?.id
  return rate(
    by,
    ratingInput.parse({ assignmentId, rowId, attitude: "satisfied", result: "satisfied", ...more }),
    on(day),
  )
}
