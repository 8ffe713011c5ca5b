// A role that passes on because its holder is absent becomes a cover. This is the only place where such a role goes back.

import type { AnswerLine, Change, EventState, Told, Writing } from "@/lib/core/contracts/change"
import { keptPassings } from "@/lib/core/contracts/kept-passings"
import { wordsOf } from "@/lib/core/contracts/words"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { textIn, type Worded } from "@/lib/kernel/worded"
import { unpublishedChanges } from "@/lib/workflows/publishing/queries/late-told"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { attempt } from "@/lib/workflows/publishing/store/carry-out"
import { watchArrangements } from "@/lib/workflows/publishing/store/watch-arrangements"
import { loadCovers } from "../queries/covers"
import { type Cover, chainOf, isCalledOff, passingOf } from "../rules/covers"
import { type Answered, recordFormat } from "../schema/record"

const say = wordsOf("lateChange")

/** `absence`: null for a change of another kind. `changeId`: of the late change that will publish the roles. */
export type Cause = {
  readonly absence: Pick<NonNullable<Change["absence"]>, "goes"> | null
  readonly changeId?: string
}

/**
 * Turns the roles that a handler has passed on into covers, and returns what is left to keep for an undo. Whoever goes for good needs
 * none, but those whom they covered get their successor. Time away from the office has no list to return to.
 */
export async function writeCovers(
  { tx, event: { id: eventId } }: Writing,
  handler: string,
  kept: unknown,
  { absence, changeId }: Cause,
): Promise<unknown> {
  if (!absence || !RESPONDERS.get(handler)?.passesRoles || eventId === OFFICE_ID) return kept
  const passings = keptPassings.parse(kept ?? [])
  if (absence.goes) {
    for (const { key, from, to } of passings)
      await tx.cover.updateMany({ where: { handler, key, standInId: from.id }, data: { standInId: to?.id ?? null } })
    return kept
  }
  await tx.cover.createMany({
    data: passings.map(({ from, to, memo, ...role }) => ({
      ...role,
      eventId,
      handler,
      changeId,
      holderId: from.id,
      standInId: to?.id,
      memo: (memo ?? undefined) as Prisma.InputJsonValue | undefined,
    })),
  })
  return []
}

/** `returned`: the roles that are their holder's again. */
export type GivenBack = Answered & { readonly returned: readonly Cover[] }

export const returnsWords = ({ name, holder }: Cover): Worded =>
  say((t, locale) => t("role.returns", { role: textIn(name, locale), to: holder.name }))

/** The lines that a change has for its next version no longer ask anybody to take these roles over. */
async function dropLines({ tx }: Writing, covers: readonly Cover[]): Promise<void> {
  for (const [id, own] of groupedBy(covers, ({ changeId }) => changeId)) {
    const change = id && (await tx.lateChange.findUnique({ where: { id }, select: { id: true, record: true } }))
    if (!change) continue
    const record = recordFormat.open(change.record)
    const lines = record.told.filter(({ about }) => !own.some(({ key }) => [key, `role ${key}`].includes(about ?? "")))
    await tx.lateChange.update({
      where: { id: change.id },
      data: { record: recordFormat.freeze({ ...record, told: lines }) },
    })
  }
}

/** Passes one role back through its stand-ins. Null if it is finished, or somebody has arranged it otherwise. */
async function passBack(writing: Writing, chain: readonly Cover[]): Promise<Told[] | null> {
  const lines: Told[] = []
  for (const cover of chain.toReversed()) {
    const { undo } = RESPONDERS.get(cover.handler) ?? {}
    const undoing = { ...writing, subject: cover.holder, renaming: null, cards: [] }
    const passed = undo && (await attempt(writing.tx, () => undo(undoing, [passingOf(cover)])))
    if (!passed?.ok || passed.value.lines.some(({ tone }) => tone)) return null
    lines.push(...(passed.value.told ?? []))
  }
  return lines
}

/** Gives these roles back to their holders, and ends their covers. It returns the lines for people, and sends none. */
export async function endCovers(writing: Writing, covers: readonly Cover[], state: EventState): Promise<GivenBack> {
  if (covers.length === 0) return { answers: [], told: [], returned: [] }
  const { tx, event } = writing
  const all = await loadCovers(tx, { eventId: event.id })
  const chains = covers.map((cover) => chainOf(cover, all))
  const unpublished = await unpublishedChanges(tx, event.id)
  const answers = chains.flat().map(({ handler: by, holder, standIn }) => ({
    by,
    affectedIds: standIn ? [holder.id, standIn.id] : [holder.id],
  }))
  const differences = await watchArrangements(writing, { answers })
  const returned: Cover[] = []
  const lines: (AnswerLine & { readonly by: string })[] = []
  const notices: Told[] = []
  for (const cover of covers.toReversed()) {
    const passed = await passBack(writing, chainOf(cover, all))
    if (isCalledOff(cover, state)) continue
    const { handler: by, key, name, changeId } = cover
    const words = passed ? returnsWords(cover) : say((t, locale) => t("role.stays", { role: textIn(name, locale) }))
    lines.unshift({ by, key, words, ...(!passed && { tone: "warning" }) })
    if (passed) returned.unshift(cover)
    if (passed && !unpublished.includes(changeId ?? "")) notices.unshift(...passed)
  }
  await tx.cover.deleteMany({ where: { id: { in: chains.flat().map(({ id }) => id) } } })
  await dropLines(writing, chains.flat())
  return {
    returned,
    told: [...notices, ...(await differences())],
    answers: Array.from(
      groupedBy(lines, ({ by }) => by),
      ([by, own]) => ({
        by,
        title: RESPONDERS.get(by)?.title() ?? {},
        lines: own.map(({ key, words, tone }) => ({ key, words, tone })),
        kept: null,
      }),
    ),
  }
}
