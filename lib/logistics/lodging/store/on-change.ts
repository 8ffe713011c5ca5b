import { z } from "zod"
import type { Answer, AnswerLine, Change, OnChange, Responder } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import type { Participant } from "@/lib/core/people/schema"
import { SEXES } from "@/lib/core/people/schema/fields"
import { accept } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { lodgingOf } from "../queries/lodging"
import { choiceWords } from "../rules/choice-words"
import { later, needsOf, usualNights } from "../rules/needs"
import { staysAfter } from "../rules/past-nights"
import { choicesFor } from "../rules/propose"
import { changedLodgers, type Lodger, releasesOf, type Situation, situationOf, tonightOf } from "../rules/situation"
import { lodgingWords, roomNamer } from "../rules/words"
import type { EnteredNeed, Lodging, Sex } from "../schema"
import { type Placement, wayBack } from "../schema/inputs"
import { writeNeeds } from "./needs"
import { departures } from "./on-change-last-day"
import { nights } from "./on-change-nights"
import { openLodging } from "./open"
import { writeBack, writeSexes, writeStays } from "./write"

const say = wordsOf("lodging")

/** The answer as it grows. Each step sees the beds as the steps before it leave them. */
type Draft = {
  readonly change: Change
  readonly lodging: Lodging
  people: readonly Participant[]
  readonly entered: EnteredNeed[]
  readonly sexes: [string, Sex][]
  readonly changes: Map<string, Placement | null>
  readonly lines: AnswerLine[]
}

function situationAfter({ change: { event, after, now }, lodging, people, entered, changes }: Draft): Situation {
  const wishes = { ...lodging.wishes, entered: [...lodging.wishes.entered, ...entered] }
  const tonight = tonightOf(now, event.zone)
  const own = (id: string) => lodging.stays.filter(({ participationId }) => participationId === id)
  const stays = [
    ...lodging.stays.filter(({ participationId }) => !changes.has(participationId)),
    ...[...changes].flatMap(([participationId, to]) =>
      staysAfter(own(participationId), to, tonight).map((stay) => ({ ...stay, participationId, bed: 1 })),
    ),
  ]
  const needs = needsOf(event, people, after.presence, wishes)
  return situationOf({ ...lodging, needs, stays }, people, tonight)
}

/** Asks for a newcomer's nights, and for their sex if the form did not give it. */
function askNewcomer(draft: Draft, { id, name }: Participant): void {
  const { change, lines } = draft
  if (!situationAfter(draft).lodgers.has(id)) {
    const tonight = tonightOf(change.now, change.event.zone)
    const usual = usualNights(change.event)
    const nights = { ...usual, arrivesOn: later(usual.arrivesOn, tonight) }
    if (nights.arrivesOn >= nights.leavesOn || draft.lodging.stays.length === 0) return
    const value = change.chosen("needs") === "yes" ? "yes" : "no"
    const options = (["no", "yes"] as const).map((option) => ({
      value: option,
      label: say((t) => t(`change.needs.${option}`)),
    }))
    const words = say((t) => t(value === "yes" ? "change.needsBed" : "change.needsNone", { name }))
    lines.push({ key: "needs", words, choice: { label: say((t) => t("change.needs.label")), value, options } })
    if (value === "no") return
    draft.entered.push({ participationId: id, ...nights, single: null, stepFree: false })
  }
  const { wanted } = situationAfter(draft).lodgers.get(id) ?? {}
  if (!wanted || wanted.sex !== null || wanted.single) return
  const sex = SEXES.find((option) => option === change.chosen("sex"))
  const options = ["", ...SEXES].map((value) => ({ value, label: say((t) => t("sex", { sex: value })) }))
  lines.push({
    key: "sex",
    ...(!sex && { tone: "warning" }),
    words: say((t) => (sex ? t("change.sexIs", { name, sex }) : t("change.sexAsked", { name }))),
    choice: { label: say((t) => t("fields.sex")), value: sex ?? "", options },
  })
  if (!sex) return
  draft.sexes.push([id, sex])
  draft.people = draft.people.map((person) => (person.id === id ? { ...person, sex } : person))
}

function release(draft: Draft, lodger: Lodger): void {
  const { id, name } = lodger.person
  const key = `release ${id}`
  const ticked = draft.change.chosen(key) !== ""
  const room = roomNamer(draft.lodging)(lodger.stay?.roomId)
  draft.lines.push({ key, ticked, words: say((t) => t("change.release", { name, room, count: lodger.spare })) })
  if (!ticked) return
  draft.changes.set(id, releasesOf([lodger]).get(id) ?? null)
}

/** A substitute is first offered the room of the one they stand in for. */
function lodge(draft: Draft, id: string): void {
  const situation = situationAfter(draft)
  const { person, wanted, lack } = situation.lodgers.get(id) ?? {}
  if (!person || !wanted || !lack) return
  const { name } = person
  const inherited = draft.lodging.stays.findLast(({ participationId }) => participationId === person.standsForId)
  const choices = choicesFor(situation, { ...wanted, roomId: wanted.roomId ?? inherited?.roomId })
  const key = `bed ${id}`
  if (!Array.isArray(choices)) {
    if (choices.cause === "no_sex" && draft.lines.some((line) => line.key === "sex")) return
    const words = say((t, locale) => t("change.noBed", { name, why: lodgingWords(t, locale).shortage(choices) }))
    draft.lines.push({ key, tone: "warning", words })
    return
  }
  if (choices.length === 0) return
  const wordsOfChoice = (option: (typeof choices)[number]) => choiceWords(draft.lodging, situation, wanted, option)
  const picked = draft.change.chosen(key)
  const chosen = picked === "later" ? undefined : (choices.find((option) => option.key === picked) ?? choices[0])
  const options = [
    ...choices.map((option) => ({ value: option.key, label: say(wordsOfChoice(option).place) })),
    { value: "later", label: say((t) => t("change.later")) },
  ]
  const choice = { label: say((t) => t("fields.room")), value: chosen?.key ?? "later", options }
  if (!chosen) {
    draft.lines.push({ key, choice, tone: "warning", words: say((t) => t("change.waits", { name })) })
    return
  }
  const { place, because } = wordsOfChoice(chosen)
  const words = say((t, locale) => t("change.lodged", { name, place: place(t, locale), because: because(t, locale) }))
  draft.lines.push({ key, choice, words })
  for (const [moved, to] of chosen.changes) draft.changes.set(moved, to)
}

async function answer(change: Change, tx: Tx): Promise<Answer> {
  const { event, before, after, renaming } = change
  if ((await tx.hotel.count({ where: { eventId: event.id } })) === 0) return { lines: [] }
  const lodging = await lodgingOf(event, tx, before)
  const draft: Draft = {
    change,
    lodging,
    people: after.participants,
    entered: [],
    sexes: [],
    changes: new Map(),
    lines: [],
  }
  const known = new Set(before.participants.map(({ id }) => id))
  const newcomer = change.absence?.substitute ?? after.participants.find(({ id }) => !known.has(id))
  const standing = situationOf(lodging, before.participants, tonightOf(change.now, event.zone))
  for (const lodger of changedLodgers(standing, situationAfter(draft)))
    if (lodger.spare > 0 && lodger.lack !== "nights") release(draft, lodger)
  if (newcomer) askNewcomer(draft, newcomer)
  const changedIds = changedLodgers(standing, situationAfter(draft)).map(({ person }) => person.id)
  for (const id of new Set(newcomer ? [...changedIds, newcomer.id] : changedIds)) lodge(draft, id)
  const renamed = renaming && standing.lodgers.get(renaming.to.id)?.stay
  if (renaming && renamed) {
    const values = { name: renaming.to.name, room: roomNamer(lodging)(renamed.roomId) }
    draft.lines.push({ key: "renamed", tone: "warning", words: say((t) => t("change.renamed", values)) })
  }
  if (draft.changes.size > 0) draft.lines.push({ key: "hotel", words: say((t) => t("change.tellHotel")) })
  return {
    lines: draft.lines,
    affectedIds: [...draft.changes.keys()],
    async apply(writing) {
      const { sexes, entered, changes } = draft
      await writeSexes(writing, sexes)
      await writeNeeds(writing, entered)
      const written = changes.size > 0 ? await writeStays(await openLodging(writing), changes) : accept([])
      return written.ok ? accept({ back: written.value }) : written
    },
  }
}

const keptBeds = z.object({ back: wayBack })

const beds: Responder = {
  title: () => say((t) => t("title")),
  page: "lodging",
  comparesAll: true,
  returnsWithPerson: true,
  answer,
  async undo(undoing, kept) {
    const back = keptBeds.safeParse(kept).data?.back ?? []
    if (back.length === 0) return accept({ lines: [] })
    const open = await openLodging(undoing)
    const restored = await writeBack(open, back)
    if (!restored.ok)
      return accept({ lines: [{ key: "back", tone: "warning", words: say((t) => t("change.notBack")) }] })
    if (restored.value.length === 0) return accept({ lines: [] })
    return accept({ lines: [{ key: "back", words: say((t) => t("change.back")) }] })
  },
}

export const onChange = { beds, nights, departures } satisfies OnChange
