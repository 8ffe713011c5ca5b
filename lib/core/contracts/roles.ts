import { z } from "zod"
import type { Participant } from "@/lib/core/people/schema"
import { NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { awayFrom } from "@/lib/core/presence/rules/at-meeting"
import { isHere, UNDATED } from "@/lib/core/presence/rules/is-here"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { type Held, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { textIn, type Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"
import {
  type Absence,
  type Answer,
  type AnswerLine,
  type Change,
  type Named,
  NEW_NAME,
  type Occasion,
  type Renaming,
  type Responder,
  type Told,
  type Writing,
} from "./change"
import { kindsOf } from "./change-kinds"
import { keptPassings } from "./kept-passings"
import { choiceOf } from "./role-choice"
import { wordsOf } from "./words"

/** Something that the absent person holds and somebody else can take over. */
export type Role = {
  /** Tells `pass` which role it is. */
  readonly key: string
  /** As the office calls it: "第一次全体会议主持人". */
  readonly name: Worded
  /** When it is needed: at this meeting, with which its news lapses, or at this moment. With neither, throughout the event. */
  readonly meetingId?: string
  readonly at?: Date
  /** Who may take it over, the most suitable first. The first is proposed; a substitute among them goes before all. */
  readonly successors: readonly Participant[]
  /** Who else can be chosen. None of them is proposed. */
  readonly further?: readonly Participant[]
  /**
   * Without a successor the role stays with the absent person, as an open line, unless it can be empty. "usual": nobody but a
   * substitute is proposed for it, as for a helper.
   */
  readonly empty?: "allowed" | "usual"
  /** Only a substitute is proposed for it, as for a chair or a report. Otherwise its line stays open until somebody is chosen. */
  readonly personal?: boolean
  /** Somebody who is not on the list yet can take it over. The noun then needs `enlist`. */
  readonly takesNew?: boolean
  /** JSON that the way back needs beyond the two people. */
  readonly memo?: unknown
}

/** A role changes hands. Null: nobody. `back`: the change is being undone. */
export type Passing = {
  readonly key: string
  readonly from: Named | null
  readonly to: Named | null
  readonly back: boolean
  readonly memo: unknown
}

type Roles = Pick<Responder, "title" | "page" | "beforeSeats"> &
  Required<Pick<Responder, "holders">> & {
    /**
     * The roles that the person holds during their absence. A noun that also names the responder for "regrouped" is asked without a
     * `change.absence`, and gives those that the person held for their old delegation.
     */
    readonly held: (absence: Absence, change: Change, tx: Tx) => Promise<readonly Role[]>
    /** Writes one passing with its audit row. False: `from` does not hold the role, so it stays as it is. */
    readonly pass: (writing: Writing, passing: Passing) => Promise<Outcome<boolean>>
    /** Puts a successor of this name on the list. */
    readonly enlist?: (writing: Writing, name: string) => Promise<Outcome<Named>>
    /** The noun whose own facts tell this role. The notice of the change then only records it. */
    readonly toldBy?: (key: string) => string | undefined
    /** The meetings as they will be, for roles that are part of them. */
    readonly recast?: (change: Change, passings: readonly Passing[]) => Answer["recast"]
  }

const say = wordsOf("lateChange")
const named = ({ id, name }: Named): Named => ({ id, name })

export const timeOfOccasion = (occasion: Occasion): Held | Date =>
  occasion === null || occasion instanceof Date ? (occasion ?? UNDATED) : heldOf(occasion)

/** These people, with those of the given ids first, in that order. */
export function preferring(people: readonly Participant[], ids: readonly (string | null | undefined)[]): Participant[] {
  const first = ids.flatMap((id) => people.find((other) => other.id === id) ?? [])
  return [...new Set([...first, ...people])]
}

/** The staff who are there, those of the absent person's work group first. */
export function staffAmong(people: readonly Participant[], { groupId }: Participant): Participant[] {
  const staff = people.filter(({ category }) => category === "STAFF")
  return [...new Set([...staff.filter((other) => other.groupId === groupId), ...staff])]
}

export const neededAt = (occasion: Occasion): Pick<Role, "meetingId" | "at"> =>
  occasion instanceof Date ? { at: occasion } : { meetingId: occasion?.id }

const eligibleFor = ({ successors, further = [] }: Role): Participant[] => [...new Set([...successors, ...further])]

/** Who takes a role over: whom the user chose for it or for all roles, or else who is proposed. */
export function successorOf({ absence, chosen, standInId }: Change, role: Role): Participant | null {
  const { key, successors, empty, personal } = role
  const wanted = chosen(key)
  if (wanted === "") return null
  const eligible = eligibleFor(role)
  const among = (id: string | undefined) => eligible.find((other) => other.id === id)
  const proposed = personal || empty === "usual" ? undefined : successors[0]
  return among(wanted) ?? among(standInId) ?? among(absence?.substitute?.id) ?? proposed ?? null
}

/** The same, or else the new name that the user has typed. It has the id "" until the answer is applied. */
export function successorOrNew(change: Change, role: Role): Named | null {
  const wanted = change.chosen(role.key)
  const name = role.takesNew && wanted?.startsWith(NEW_NAME) ? wanted.slice(NEW_NAME.length).trim() : ""
  return name === "" ? successorOf(change, role) : { id: "", name: name.slice(0, NAME_LIMIT) }
}

/** The line and the notices of a role that changes hands. */
function saidOf(
  { key, name, meetingId }: Pick<Role, "key" | "name" | "meetingId">,
  from: Named | null,
  to: Named | null,
): { line: AnswerLine; told: Told[] } {
  const words = (sentence: "passes" | "vacated" | "returns" | "lost" | "gained"): Worded =>
    say((t, locale) =>
      t(`role.${sentence}`, { role: textIn(name, locale), from: from?.name ?? "", to: to?.name ?? "" }),
    )
  return {
    line: { key, words: words(from ? (to ? "passes" : "vacated") : "returns") },
    told: [
      ...(from ? [{ id: from.id, words: words("lost"), about: key, meetingId, was: "holder", is: "" }] : []),
      ...(to?.id ? [{ id: to.id, words: words("gained"), about: key, meetingId, was: "", is: "holder" }] : []),
    ],
  }
}

/** No fact has the key that such a line gets, so no message repeats it. */
const leftToNoun = ({ toldBy }: Roles, lines: readonly Told[]): Told[] =>
  lines.map((line) => {
    const part = line.about && toldBy?.(line.about)
    return part ? { ...line, part, about: `role ${line.about}` } : line
  })

function proposalOf(change: Change, from: Named, role: Role) {
  const { key, name, empty, memo } = role
  const to = successorOrNew(change, role)
  const choice = choiceOf(role, preferring(eligibleFor(role), [to?.id]), to)
  if (!to && !empty) {
    const words = say((t, locale) => t("role.open", { role: textIn(name, locale), from: from.name }))
    // Only of an absence can the page of the change find out later that the line was settled.
    const tone: AnswerLine["tone"] = change.absence ? "open" : "warning"
    return { line: { key, words, tone, choice }, told: [], passings: [] }
  }
  const { line, told } = saidOf(role, from, to)
  const tone = !to && empty === "allowed" ? ("warning" as const) : undefined
  return {
    line: { ...line, tone, choice },
    told,
    passings: [
      {
        key,
        name,
        meetingId: role.meetingId,
        at: role.at?.toISOString(),
        from,
        to: to && named(to),
        memo,
        back: false,
      },
    ],
  }
}

async function rename({ pass }: Roles, writing: Writing, keys: readonly string[], renaming: Renaming) {
  for (const key of keys) {
    const passed = await pass(writing, { ...renaming, key, back: false, memo: undefined })
    if (!passed.ok) return passed
  }
  return accept(keys)
}

/** Somebody who changes delegation is absent from the old one for good, and only its members can follow them. */
function leavingGroup(change: Change): Absence | null {
  const { subject, before, after } = change
  const person = before.participants.find(({ id }) => id === subject.id)
  if (!person?.groupId || !kindsOf(change).has("regrouped")) return null
  const fellows = after.participants.filter(({ groupId, standsForId }) => groupId === person.groupId && !standsForId)
  return {
    person,
    scope: WHOLE_EVENT,
    substitute: null,
    covers: () => true,
    others: (occasion) =>
      fellows.filter(
        ({ id }) =>
          isHere(after.presence, id, timeOfOccasion(occasion)) &&
          !awayFrom(after.presence, id, timeOfOccasion(occasion)),
      ),
  }
}

/**
 * A noun that stores the holder's name names its responder for "renamed", and the new name is passed on like a role: from the person to
 * the person. Neither lines nor what is kept hold the old name, so that erasing the person leaves none behind.
 */
async function renamingAnswer(roles: Roles, change: Change, tx: Tx): Promise<Answer> {
  const { renaming, before } = change
  const holder = before.participants.find(({ id }) => id === renaming?.from.id)
  if (!renaming || !holder) return { lines: [] }
  const always = { person: holder, scope: WHOLE_EVENT, substitute: null, covers: () => true, others: () => [] }
  const ownRoles = await roles.held(always, change, tx)
  const keys = ownRoles.map(({ key }) => key)
  return {
    lines: ownRoles.map(({ key, name }) => ({
      key,
      words: say((t, locale) => t("role.renamed", { role: textIn(name, locale), to: renaming.to.name })),
    })),
    recast: roles.recast?.(
      change,
      ownRoles.map(({ key }) => ({ ...renaming, key, back: false, memo: undefined })),
    ),
    apply: (applying) => rename(roles, applying, keys, renaming),
  }
}

/**
 * The answer to leave for roles that pass to a successor: a line with a choice for each, notices to whoever gains or loses one,
 * and the way back, which the end of a cover takes too. A role that has changed hands again since is left alone, with a warning.
 */
export const passingRoles = (roles: Roles): Responder => ({
  ...pick(roles, ["title", "page", "beforeSeats", "holders"]),
  passesRoles: true,
  async answer(change, tx) {
    const { held, pass, recast, enlist } = roles
    const absence = change.absence ?? leavingGroup(change)
    if (!absence) return renamingAnswer(roles, change, tx)
    const proposals = (await held(absence, change, tx)).map((role) => proposalOf(change, named(absence.person), role))
    const passings = proposals.flatMap((proposal) => proposal.passings)
    return {
      lines: proposals.map(({ line }) => line),
      told: leftToNoun(
        roles,
        proposals.flatMap(({ told }) => told),
      ),
      affectedIds: passings.flatMap(({ from, to }) => (to?.id ? [from.id, to.id] : [from.id])),
      recast: recast?.(
        change,
        passings.map((passing) => (passing.to?.id ? passing : { ...passing, to: null })),
      ),
      async apply(applying) {
        const done: Passing[] = []
        for (const passing of passings) {
          const to = passing.to?.id === "" && enlist ? await enlist(applying, passing.to.name) : accept(passing.to)
          if (!to.ok) return to
          const complete = { ...passing, to: to.value }
          const passed = await pass(applying, complete)
          if (!passed.ok) return passed
          done.push(complete)
        }
        return accept(keptPassings.parse(done))
      },
    }
  },
  async undo(undoing, kept) {
    const { pass } = roles
    if (undoing.renaming) {
      const renamed = await rename(roles, undoing, z.array(z.string()).parse(kept), undoing.renaming)
      return renamed.ok ? accept({ lines: [] }) : renamed
    }
    const lines: AnswerLine[] = []
    const notices: Told[] = []
    for (const { key, name, meetingId, from, to, memo } of keptPassings.parse(kept).reverse()) {
      const listed = await undoing.tx.participation.count({ where: { id: from.id } })
      const passed = listed ? await pass(undoing, { key, from: to, to: from, back: true, memo }) : accept(false)
      if (!passed.ok) return passed
      const passage = saidOf({ key, name, meetingId }, to, from)
      const stays = say((t, locale) => t("role.stays", { role: textIn(name, locale) }))
      lines.unshift(passed.value ? passage.line : { key, words: stays, tone: "warning" })
      if (passed.value) notices.unshift(...passage.told)
    }
    return accept({ lines, told: leftToNoun(roles, notices) })
  },
})
