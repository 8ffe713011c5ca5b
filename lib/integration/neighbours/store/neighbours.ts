import { randomUUID } from "node:crypto"
import type { z } from "zod"
import { linkTokenHash, looksLikeLinkToken } from "@/lib/core/accounts/rules/link-token"
import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import { handOutRecord, writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { db } from "@/lib/platform/db"
import { mayKeepNeighbours } from "../policy"
import { busyCalendar } from "../queries/busy-calendar"
import { hashOfLink } from "../queries/links"
import {
  NEIGHBOUR_LIMITS,
  type neighbourInput,
  type saveNeighbourInput,
  type shareInput,
  type shareLinkInput,
} from "../schema/inputs"
import { dropHolds, writeHolds } from "./holds"
import { asKeeper, auditNeighbour, mayChoose, withNeighbour } from "./open"

const FIELDS = ["name", "liaisonName", "liaisonPhone"] as const

/** Adds or corrects a neighbour. The same form again adds none. Refusals: neighbour_exists, too_many_neighbours. */
export const saveNeighbour = (actor: Actor, { neighbourId, ...data }: z.output<typeof saveNeighbourInput>, now: Date) =>
  asKeeper<{ id: string }>(actor, async (tx) => {
    const all = await tx.neighbour.findMany()
    const before = all.find(({ id }) => id === neighbourId)
    if (neighbourId && !before) return refuse({ code: "no_such_neighbour" })
    const namesake = all.find(({ name }) => name === data.name)
    if (namesake && (!before || before === namesake) && isSame(pick(namesake, FIELDS), data))
      return accept({ id: namesake.id })
    if (namesake && namesake !== before) return refuse({ code: "neighbour_exists", input: "name" })
    const most = NEIGHBOUR_LIMITS.neighbours
    if (!before && all.length >= most) return refuse({ code: "too_many_neighbours", most })
    const saved = await (before
      ? tx.neighbour.update({ where: { id: before.id }, data })
      : tx.neighbour.create({ data }))
    if (before && before.name !== saved.name) await writeHolds(tx, saved.id, now)
    await auditNeighbour(tx, actor, before ? "neighbour.update" : "neighbour.create", saved, {
      before: before && { name: before.name },
      after: { name: saved.name, _unlisted: true },
    })
    return accept({ id: saved.id })
  })

/** Removes a neighbour with its link, its busy times, its requests and its part in joint meetings. */
export const removeNeighbour = (actor: Actor, { neighbourId }: z.output<typeof neighbourInput>) =>
  withNeighbour<null>(actor, neighbourId, async (tx, neighbour) => {
    await dropHolds(tx, neighbourId)
    await tx.neighbour.delete({ where: { id: neighbourId } })
    await tx.jointMeeting.deleteMany({ where: { units: { none: {} } } })
    await auditNeighbour(tx, actor, "neighbour.delete", neighbour)
    return accept(null)
  })

/** Sets whose busy times a neighbour reads. Refuses no_such_person for a new one whom the actor may not see. */
export const shareWith = (actor: Actor, { neighbourId, personIds }: z.output<typeof shareInput>) =>
  withNeighbour<null>(actor, neighbourId, async (tx, neighbour) => {
    const before = await tx.neighbourShare.findMany({ where: { neighbourId } })
    const added = [...new Set(personIds)].filter((id) => !before.some(({ personId }) => personId === id))
    if (!(await mayChoose(tx, actor, added))) return refuse({ code: "no_such_person" })
    const removed = await tx.neighbourShare.deleteMany({ where: { neighbourId, personId: { notIn: personIds } } })
    await tx.neighbourShare.createMany({ data: added.map((personId) => ({ neighbourId, personId })) })
    if (added.length + removed.count > 0)
      await auditNeighbour(tx, actor, "neighbour.share", neighbour, {
        after: { added: added.length, removed: removed.count },
      })
    return accept(null)
  })

/** Makes the neighbour's link, or ends it. A link that was ended never works again. */
export const setShareLink = (actor: Actor, { neighbourId, open }: z.output<typeof shareLinkInput>) =>
  withNeighbour<null>(actor, neighbourId, async (tx, neighbour) => {
    if (open === (neighbour.tokenHash !== null)) return accept(null)
    const linkId = open ? randomUUID() : null
    const data = { linkId, tokenHash: linkId && hashOfLink(linkId), readAt: null }
    await tx.neighbour.update({ where: { id: neighbourId }, data })
    await auditNeighbour(tx, actor, open ? "neighbour.link_issue" : "neighbour.link_revoke", neighbour)
    return accept(null)
  })

/** The calendar behind a neighbour's link, which is the permission. Null for a wrong or ended one. */
export async function readShareLink(token: string, now: Date): Promise<string | null> {
  if (!looksLikeLinkToken(token) || !linkMay("neighbour", "busyTimes")) return null
  const [neighbour] = await db().neighbour.updateManyAndReturn({
    where: { tokenHash: linkTokenHash(token) },
    data: { readAt: now },
  })
  return neighbour ? (await busyCalendar(neighbour.id, now)).text : null
}

/** The same calendar as a file, for a closed network. It is recorded before it leaves. */
export async function handOutBusyFile(
  actor: Actor,
  neighbourId: string,
  now: Date,
): Promise<Outcome<{ title: string; text: string }>> {
  if (!mayKeepNeighbours(actor)) return refuse({ code: "not_allowed" })
  const { names, ...file } = await busyCalendar(neighbourId, now)
  return withNeighbour(actor, neighbourId, async (tx, neighbour) => {
    const shares = await tx.neighbourShare.findMany({ where: { neighbourId, person: { death: null } } })
    const people = shares.map(({ personId }) => personId)
    const subject = { kind: "neighbour", id: neighbour.id, title: neighbour.name }
    const record = await handOutRecord(
      { action: "neighbour.export", subject, people, content: names, version: null },
      tx,
    )
    await writeAudit(tx, actor, record)
    return accept(file)
  })
}
