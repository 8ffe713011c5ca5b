import type { z } from "zod"
import { changedWording } from "@/lib/core/audit/rules/clashes"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { checkOwnApproval } from "@/lib/core/office/queries/own-approval"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { DEFAULT_LOCALE } from "@/lib/kernel/locale"
import { officialMonth } from "@/lib/kernel/official/dates"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { monthsAfter } from "@/lib/kernel/when/period"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import type { ScanInput } from "@/lib/session/letters/schema/scan"
import { changeScan } from "@/lib/session/letters/store/scans"
import { mayKeepFollowUp, mayRunFollowUp } from "../policy"
import { circularOf } from "../queries/circulars"
import { allDemands } from "../rules/demands"
import { circularVersion } from "../rules/scan"
import type { Circular, circularInput, circularRevisionInput, oneCircularInput } from "../schema/views"
import { type Books, openBooks } from "./books"
import { tellAboutItems } from "./tell"

type Seen = z.output<typeof circularRevisionInput>

const subjectOf = ({ month, title }: Pick<Circular, "month" | "title">) => ({ kind: "circular", id: month, title })

/** Begins the circular of a month, as of its last day or else of today. One that exists stays. Refusals: not_allowed, circular_month_ahead. */
export const draftCircular = (actor: Actor, { month }: z.output<typeof oneCircularInput>, now: Date) =>
  inTransaction<Outcome<{ month: string }>>(async (tx) => {
    if (!mayKeepFollowUp(actor)) return refuse({ code: "not_allowed" })
    const { today } = await openBooks(tx, actor, now)
    if (month > today) return refuse({ code: "circular_month_ahead", input: "month" })
    if (await tx.followUpCircular.findUnique({ where: { month } })) return accept({ month })
    const t = wordsFor(DEFAULT_LOCALE, "followUp")
    const lastDay = dayAfter(monthsAfter(`${month}-01`, 1), -1)
    const name = { month: officialMonth(month, DEFAULT_LOCALE) }
    const circular = await tx.followUpCircular.create({
      data: {
        month,
        day: today.startsWith(month) ? today : lastDay,
        title: t("circular.usual.title", name),
        addressee: t("circular.usual.addressee"),
        opening: t("circular.usual.opening", name),
        remarks: "",
        authorIds: [actorId(actor)],
        demands: allDemands(t),
      },
    })
    await writeAudit(tx, actor, { action: "follow_up.circular_save", subject: subjectOf(circular) })
    return accept({ month })
  })

/** Refusals: not_allowed, no_such_circular, changed_meanwhile, and those of `work`. */
const onCircular = (
  action: string,
  { actor, may, now, typed }: { actor: Actor; may: (actor: Actor) => boolean; now: Date; typed?: Partial<Circular> },
  { month, revision }: Seen,
  work: (books: Books, circular: Circular) => Promise<Outcome<unknown>>,
) =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!may(actor)) return refuse({ code: "not_allowed" })
    const books = await openBooks(tx, actor, now)
    const circular = await tx.followUpCircular.findUnique({ where: { month } })
    if (!circular) return refuse({ code: "no_such_circular" })
    const isStale = typed
      ? await isOutdated(tx, subjectOf(circular), circular.revision, revision)
      : circular.revision !== revision
    if (isStale) return refuse({ code: "changed_meanwhile" })
    await tx.followUpCircular.update({ where: { month }, data: { revision: { increment: 1 } } })
    const done = await work(books, circular)
    if (!done.ok) return done
    await writeAudit(tx, actor, { action, subject: subjectOf(circular), ...(typed && changedWording(circular, typed)) })
    return accept(null)
  })

/** Changes the words and the day of a circular that has not gone out. Refusals: circular_issued, circular_day_outside. */
export const saveCircular = (actor: Actor, input: z.output<typeof circularInput>, now: Date) =>
  onCircular(
    "follow_up.circular_save",
    { actor, may: mayKeepFollowUp, now, typed: input },
    input,
    async ({ tx, today }, { issuedAt, authorIds }) => {
      const { month, revision: _, ...data } = input
      if (issuedAt) return refuse({ code: "circular_issued" })
      if (!data.day.startsWith(month) || data.day > today) return refuse({ code: "circular_day_outside", input: "day" })
      const authors = { authorIds: [...new Set([...authorIds, actorId(actor)])] }
      return accept(await tx.followUpCircular.update({ where: { month }, data: { ...data, ...authors } }))
    },
  )

/** Tells the liaisons of the units that a circular is about. */
async function tellUnits(books: Books, { title, day }: Circular, what: "circular" | "circularBack"): Promise<void> {
  const inYear = { knownOn: { lte: day }, OR: [{ endedOn: null }, { endedOn: { gte: day.slice(0, 4) } }] }
  const units = await books.tx.unit.findMany({ where: { followUpItems: { some: inYear } } })
  const liaisons = units.map(({ liaisonId }) => liaisonId).filter((id) => id !== null)
  await tellAboutItems(
    books,
    liaisons.map((to) => ({ to, line: ({ t }) => t(`mail.${what}`, { title }) })),
  )
}

/** 印发: the circular gets its number, and the ledger up to its day no longer changes. Refusals: circular_issued, own_approval for its only author. */
export const issueCircular = (actor: Actor, input: Seen, now: Date) =>
  onCircular("follow_up.circular_issue", { actor, may: mayRunFollowUp, now }, input, async (books, circular) => {
    const { month } = circular
    if (circular.issuedAt) return refuse({ code: "circular_issued" })
    const isOwn = `${circular.authorIds}` === actorId(actor)
    const own = await checkOwnApproval(books.tx, actor, { isOwn, mayApprove: mayRunFollowUp })
    if (!own.ok) return own
    const inYear = { month: { startsWith: month.slice(0, 4) } }
    const { _max } = await books.tx.followUpCircular.aggregate({ where: inYear, _max: { number: true } })
    const data = { number: circular.number ?? (_max.number ?? 0) + 1, issuedAt: now, issuedBy: actor.name }
    const draft = await circularOf(month, now, books.tx)
    const { demands } = draft?.circular ?? circular
    const excusedIds = draft?.ledger.lines.filter(({ excuse }) => excuse).map(({ id }) => id)
    await books.tx.followUpCircular.update({ where: { month }, data: { ...data, demands, excusedIds, ...own.value } })
    return accept(await tellUnits(books, circular, "circular"))
  })

/** Takes a circular back to correct it. It keeps its number. */
export const recallCircular = (actor: Actor, input: Seen, now: Date) =>
  onCircular("follow_up.circular_recall", { actor, may: mayRunFollowUp, now }, input, async (books, circular) => {
    if (!circular.issuedAt) return refuse({ code: "changed_meanwhile" })
    await books.tx.followUpCircular.update({
      where: { month: input.month },
      data: { issuedAt: null, issuedBy: "", selfApproved: false, countsSuggestions: false },
    })
    return accept(await tellUnits(books, circular, "circularBack"))
  })

/** Deletes a circular that has not gone out. Refuses circular_issued. */
export const deleteCircular = (actor: Actor, input: Seen, now: Date) =>
  onCircular(
    "follow_up.circular_delete",
    { actor, may: mayKeepFollowUp, now },
    input,
    async ({ tx }, { month, issuedAt }) =>
      issuedAt ? refuse({ code: "circular_issued" }) : accept(await tx.followUpCircular.delete({ where: { month } })),
  )

/** `id`: its month. Refusals: not_allowed, no_such_circular, and those of `changeScan`. */
export const scanCircular = (actor: Actor, input: ScanInput, now: Date): Promise<Outcome<null>> =>
  changeScan(actor, input, now, (work) =>
    inTransaction<Outcome<null>>(async (tx) => {
      if (!mayKeepFollowUp(actor)) return refuse({ code: "not_allowed" })
      await openBooks(tx, actor, now)
      const circular = await tx.followUpCircular.findUnique({ where: { month: input.id } })
      if (!circular) return refuse({ code: "no_such_circular" })
      return work(tx, { signed: circularVersion(circular), subject: subjectOf(circular) })
    }),
  )
