import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { unitFor } from "@/lib/core/directory/queries/units"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { unitMeant } from "@/lib/core/people/queries/unit-names"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayKeepAccounts } from "../policy"
import { daysIn, entriesOf, payerColumns } from "../queries/entries"
import { findPayer, payersFor } from "../queries/payers"
import { allowancesOf } from "../rules/allowance"
import { entriesToReach, reversalOf, standingEntries, sumOf } from "../rules/entries"
import {
  type allowanceInput,
  type entryInput,
  type grantInput,
  type NamedPayer,
  type ofYearInput,
  type oneEntryInput,
  type Payer,
  payerKey,
} from "../schema/money"
import { withAccounts } from "./lock"
import { addEntries, type Writing } from "./post"

const subjectOf = ({ id, name }: NamedPayer) => ({ kind: "car_account", id, title: name })
const grantsOf = (tx: Tx, payer: Payer, year: number) =>
  entriesOf(tx, { ...payerColumns(payer), kind: "GRANT", day: daysIn(year) })

/** Makes `fen` the payer's allowance for the year. Ending it also takes back what was added to it. */
async function setGrant(writing: Writing, payer: NamedPayer, year: number, fen: number): Promise<void> {
  const { tx, actor } = writing
  const grants = await grantsOf(tx, payer, year)
  const added = entriesToReach(grants, [{ payer, fen, day: `${year}-01-01`, requestId: "" }])
  if (added.length === 0) return
  const topUps = fen === 0 ? await entriesOf(tx, { ...payerColumns(payer), kind: "TOP_UP", day: daysIn(year) }) : []
  await addEntries(writing, [
    ...added.map((entry) => ({ ...entry, kind: "GRANT" as const })),
    ...entriesToReach(topUps, []).map((entry) => ({ ...entry, kind: "TOP_UP" as const })),
  ])
  const before = { accountYear: String(year), accountYuan: sumOf(grants) / 100 }
  await writeAudit(tx, actor, {
    action: "car_account.allowance",
    subject: subjectOf(payer),
    before,
    after: { accountYear: String(year), accountYuan: fen / 100, _part: year },
  })
}

/** Gives people, or a unit, an allowance for a year. Refusals: allowance_nobody, allowance_known, no_such_person, no_such_unit. */
export const grantAllowances = (actor: Actor, input: z.output<typeof grantInput>, now: Date): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const ids = [...new Set(input.personIds)]
    const persons = await tx.person.findMany({ where: { id: { in: ids }, AND: await joinablePersons(tx, actor) } })
    if (persons.length < ids.length) return refuse({ code: "no_such_person" })
    const payers = persons
      .sort((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id))
      .map(({ id, name }): NamedPayer => ({ kind: "person", id, name }))
    if (input.unit !== "") {
      const { name } = (await unitFor(actor, await unitMeant(tx, input.unit), tx)) ?? {}
      if (!name) return refuse({ code: "no_such_unit", input: "unit" })
      payers.push({
        kind: "unit",
        name,
        id: (await tx.unit.upsert({ where: { name }, create: { name }, update: {} })).id,
      })
    }
    if (payers.length === 0) return refuse({ code: "allowance_nobody" })
    for (const payer of payers) {
      if (sumOf(await grantsOf(tx, payer, input.year)) > 0)
        return refuse({ code: "allowance_known", name: payer.name, year: String(input.year) })
      await setGrant({ tx, actor, now }, payer, input.year, input.fen)
    }
    return accept(null)
  })

/** Changes an allowance, or with nothing ends it. The costs stay in the payer's account. */
export const changeAllowance = (
  actor: Actor,
  { payer, year, fen }: z.output<typeof allowanceInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const [grant] = await grantsOf(tx, payer, year)
    if (!grant?.payer.id) return refuse({ code: "account_gone" })
    await setGrant({ tx, actor, now }, grant.payer, year, fen)
    return accept(null)
  })

/** Gives everybody who has no allowance in `year` the one that was set for them the year before. */
export const repeatAllowances = (
  actor: Actor,
  { year }: z.output<typeof ofYearInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const of = async (asked: number) =>
      allowancesOf(await entriesOf(tx, { kind: "GRANT", day: daysIn(asked) }), asked, `${asked}-01-01`)
    const known = new Set((await of(year)).map(({ payer }) => payerKey(payer)))
    for (const { payer, base } of await of(year - 1))
      if (!known.has(payerKey(payer))) await setGrant({ tx, actor, now }, payer, year, base)
    return accept(null)
  })

/** Adds to an allowance or takes from it, or enters a cost without a trip. Refusals: account_no_payer, allowance_missing. */
export const addEntry = (
  actor: Actor,
  { kind, day, fen, note, ...input }: z.output<typeof entryInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const payer = findPayer(await payersFor(actor, tx), input.payer)
    if (!payer) return refuse({ code: "account_no_payer", input: "payer" })
    const year = day.slice(0, 4)
    if (kind === "TOP_UP" && sumOf(await grantsOf(tx, payer, Number(year))) <= 0)
      return refuse({ code: "allowance_missing", year, input: "kind" })
    await addEntries({ tx, actor, now }, [
      { kind, payer, day, note, fen: kind === "OTHER" ? -fen : fen, requestId: "", reversesId: null },
    ])
    await writeAudit(tx, actor, {
      action: "car_account.entry",
      subject: subjectOf(payer),
      after: { accountDay: day, accountYuan: fen / 100, reason: note },
    })
    return accept(null)
  })

/** Reverses an entry that `addEntry` has made. */
export const reverseEntry = (
  actor: Actor,
  { entryId }: z.output<typeof oneEntryInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withAccounts<null>(actor, mayKeepAccounts, async (tx) => {
    const found = await entriesOf(tx, {
      kind: { in: ["TOP_UP", "OTHER"] },
      OR: [{ id: entryId }, { reversesId: entryId }],
    })
    const [entry] = standingEntries(found)
    if (!entry) return refuse({ code: "account_gone" })
    const { kind, note, payer, day, fen } = entry
    await addEntries({ tx, actor, now }, [{ ...reversalOf(entry), kind, note }])
    await writeAudit(tx, actor, {
      action: "car_account.reverse",
      subject: subjectOf(payer),
      before: { accountDay: day, accountYuan: Math.abs(fen) / 100 },
    })
    return accept(null)
  })
