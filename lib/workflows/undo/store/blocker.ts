import { auditWords } from "@/lib/core/audit/queries/words"
import type { Writing } from "@/lib/core/contracts/change"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { timeWords } from "@/lib/core/undo-steps/queries/later"
import { headsOf } from "@/lib/core/undo-steps/queries/undoable"
import { needsOf } from "@/lib/core/undo-steps/rules/needs"
import { idsIn, rowOf } from "@/lib/core/undo-steps/rules/rows"
import { stepText } from "@/lib/core/undo-steps/rules/words"
import type { KeptRow } from "@/lib/core/undo-steps/schema/removed"
import { rowsFormat, type StepRules } from "@/lib/core/undo-steps/schema/rows"
import type { Step } from "@/lib/generated/prisma/client"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { attempt } from "@/lib/workflows/publishing/store/carry-out"

// Which change keeps a step of rows from being turned. Where that cannot be known, none is named.

/** Who made the change, when, and what it was, as the arguments of a refusal. */
export type Blocker = { readonly what: "named"; readonly name: string; readonly time: string; readonly change: string }
export type Asking = Writing<UserActor> & { readonly locale: Locale }

/** So many later steps of the same area are tried, and as many that share a record with the step. */
const TRIED = 6
/** A step that holds more records is compared by the first of them. */
const MOST_IDS = 200

/** The refusals that say that a later change is in the way, but not which. */
const IN_THE_WAY: readonly string[] = ["step_blocked", "changed_since", "car_request_moved_on"]
export const isInTheWay = ({ code }: Refusal): boolean => IN_THE_WAY.includes(code)

/** The user may not see the subject of a step in another history, or of somebody else's in the office. */
async function blockerOf({ tx, actor, event, locale }: Asking, step: Omit<Step, "data">): Promise<Blocker | null> {
  const [head] = await headsOf([step], tx)
  if (!head) return null
  const maySee = step.byId === actor.id || (step.eventId === event.id && event.id !== OFFICE_ID)
  const t = wordsFor(locale, "undo")
  const wording = { t, fields: wordsFor(locale, "people.fields"), locale, zone: event.zone }
  const what = stepText({ ...head, title: maySee ? head.title : "" }, wording)
  return {
    what: "named",
    name: step.undoneByName ?? step.byName,
    time: timeWords(step.undoneAt ?? step.at, event.zone),
    change: step.undoneAt ? t("undoOne", { what }) : what,
  }
}

/** The newest later step that stands and has touched the same rows, in the step's own history or in all. */
export async function touchingStep(asking: Asking, step: Step, among: "own" | "all"): Promise<Blocker | null> {
  const later = await asking.tx.step.findFirst({
    where: {
      ...(among === "own" && { eventId: step.eventId }),
      id: { gt: step.id },
      undoneAt: null,
      touched: { hasSome: needsOf(step.touched) },
    },
    orderBy: { id: "desc" },
    omit: { data: true },
  })
  return later && blockerOf(asking, later)
}

/** The steps of rows that were made or undone after this one and may have to do with it, the last one first. */
async function suspectsOf({ tx }: Asking, step: Step): Promise<Step[]> {
  const ids = idsIn((rowsFormat.open(step.data).rows ?? []).map(rowOf)).slice(0, MOST_IDS)
  return tx.$queryRaw`
    WITH later AS (
      SELECT *, coalesce("undoneAt", at) AS turned FROM "Step"
      WHERE "eventId" = ${step.eventId} AND id <> ${step.id} AND words ->> 'code' = 'rows'
        AND coalesce("undoneAt" > ${step.undoneAt ?? step.at}, id > ${step.id}))
    (SELECT * FROM later WHERE area = ${step.area} ORDER BY turned DESC, id DESC LIMIT ${TRIED})
    UNION (SELECT * FROM later WHERE data::text LIKE ANY(${ids.map((id) => `%${id}%`)}::text[])
      ORDER BY turned DESC, id DESC LIMIT ${TRIED})
    ORDER BY turned DESC, id DESC`
}

/**
 * A step may be in the way without touching the same rows: it has taken the bed, or uses the room. So later steps are turned on trial, the
 * last one first, until this one goes through. Nothing of that is kept.
 */
export async function stepFoundByTrial(
  asking: Asking,
  step: Step,
  turn: (step: Step) => Promise<Outcome<unknown>>,
): Promise<Blocker | null> {
  const { tx } = asking
  let found: Step | undefined
  await attempt(tx, async () => {
    for (const suspect of await suspectsOf(asking, step)) {
      if (!(await attempt(tx, () => turn(suspect))).ok) continue
      const again = await attempt(tx, () => turn(step))
      if (!again.ok && isInTheWay(again.refusal)) continue
      found = suspect
      break
    }
    return refuse({ code: "step_blocked" })
  })
  return found ? blockerOf(asking, found) : null
}

/**
 * For a change that left no step, such as a late change or an answer from a phone: the newest later entry of the audit log about one of
 * these rows, or of the step's own noun about a record that they refer to.
 */
export async function entryAbout(
  { tx, event, locale }: Asking,
  step: Step,
  rows: readonly KeptRow[],
  { namedBy }: StepRules,
): Promise<Blocker | null> {
  const entry = await tx.auditEntry.findFirst({
    where: {
      id: { gt: rowsFormat.open(step.data).entries.at(-1) },
      subjectId: { in: idsIn(rows).slice(0, MOST_IDS) },
      NOT: { action: { startsWith: "step." } },
      OR: [
        { subjectId: { in: idsIn(rows.map(({ id }) => ({ id }))).slice(0, MOST_IDS) } },
        ...namedBy.map((name) => ({ action: { startsWith: name } })),
      ],
    },
    orderBy: { id: "desc" },
  })
  if (!entry) return null
  const act = auditWords(locale).action(entry.action)
  const change =
    entry.eventId === event.id ? wordsFor(locale, "undo")("rowsOf", { act, title: entry.subjectTitle, count: 1 }) : act
  return { what: "named", name: entry.actorName, time: timeWords(entry.at, event.zone), change }
}
