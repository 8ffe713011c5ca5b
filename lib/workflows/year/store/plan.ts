import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { bodyFor } from "@/lib/core/directory/queries/bodies"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { type Moment, proposalsOf } from "../queries/proposal"
import { type adoptInput, type planInput, type rhythmInput, YEAR_LIMITS } from "../schema"
import { onPlans } from "./open"

const yearSubject = (year: number) => ({ kind: "year", id: String(year), title: String(year) })

/** Puts the chosen lines of the proposal into the plan. Those that it has already are passed over. Refusals: no_line_chosen, too_many_lines. */
export const adoptProposal = (actor: UserActor, { year, origins }: z.output<typeof adoptInput>, when: Moment) =>
  onPlans<{ count: number }>(actor, async (tx) => {
    if (origins.length === 0) return refuse({ code: "no_line_chosen" })
    const { proposals, lines } = await proposalsOf(actor, year, when, tx)
    const chosen = proposals
      .filter(({ origin }) => origins.includes(origin))
      .map((proposal) => ({ ...proposal, id: newId() }))
    const count = chosen.length
    if (count === 0) return accept({ count })
    if (lines.length + count > YEAR_LIMITS.lines) return refuse({ code: "too_many_lines", most: YEAR_LIMITS.lines })
    const points = [...lines, ...chosen].filter(({ span }) => span === "year")
    await tx.yearLine.createMany({
      data: chosen.map(({ parentOrigin, ...line }, at) => ({
        ...line,
        year,
        parentId: points.find(({ origin }) => origin === parentOrigin)?.id ?? null,
        // Lines of one day keep the order of the proposal.
        createdAt: new Date(when.now.getTime() - count + at),
      })),
    })
    await writeAudit(tx, actor, { action: "year.propose", subject: yearSubject(year), after: { count } })
    return accept({ count })
  })

/** Saves the guiding paragraph, and the day on which the plan was passed. Refuses changed_meanwhile. */
export const savePlan = (actor: Actor, { year, revision, intro, adoptedOn }: z.output<typeof planInput>) =>
  onPlans<null>(actor, async (tx) => {
    const old = await tx.yearPlan.findUnique({ where: { year } })
    if (await isOutdated(tx, yearSubject(year), old?.revision ?? 0, revision))
      return refuse({ code: "changed_meanwhile" })
    const data = { intro, adoptedOn, revision: (old?.revision ?? 0) + 1 }
    await tx.yearPlan.upsert({ where: { year }, create: { year, ...data }, update: data })
    await writeAudit(tx, actor, {
      action: "year.update",
      subject: yearSubject(year),
      before: old && { note: old.intro, startsOn: old.adoptedOn },
      after: { note: intro, startsOn: adoptedOn },
    })
    return accept(null)
  })

/** Sets how often a body meets. Lines that are in a plan already stay. Refuses no_such_body. */
export const saveRhythm = (actor: Actor, { bodyId, ...rhythm }: z.output<typeof rhythmInput>) =>
  onPlans<null>(actor, async (tx) => {
    const body = await bodyFor(actor, bodyId, tx)
    if (!body) return refuse({ code: "no_such_body" })
    await tx.bodyRhythm.upsert({ where: { bodyId }, create: { bodyId, ...rhythm }, update: rhythm })
    const subject = { kind: "body", id: bodyId, title: body.name }
    await writeAudit(tx, actor, { action: "year.rhythm", subject, after: { _rhythm: rhythm, _unlisted: true } })
    return accept(null)
  })
