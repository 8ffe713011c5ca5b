import { type Answers, type Attendee, type OwnReply, type Wanted, type WantedGuest, YES } from "../schema"
import type { BlankForm, OwnForm, Partner } from "../schema/own"
import { valuesOf } from "./answers"
import { nameGiven } from "./guests"
import { spellingKey } from "./partners"

/** The questions that a host answers for each guest. */
export const ofGuests = ({ questions }: OwnForm): OwnForm["questions"] =>
  questions.filter(({ kind }) => kind === "MEAL")

/** The question of yes or no to whose sessions alone guests come, if the form asks it. */
export const occasionOfGuests = ({ form, questions }: OwnForm): OwnForm["questions"][number] | undefined =>
  questions.find(({ id }) => id === form.guestsAtId)

export const mostGuestsOf = ({ form, own, guests }: OwnForm): number =>
  own.guestOfId ? 0 : Math.max(form.mostGuests, guests.length)

/** Answers to these questions only. An earlier choice that the form does not offer, or whose session has begun, stays. */
function offeredAnswers(given: Answers, questions: OwnForm["questions"], before?: Attendee): Answers {
  const entries = questions.map(({ id, kind, options }) => {
    const values = (given[id] ?? []).filter((value) => value !== "")
    if (kind === "TEXT") return [id, values] as const
    const isOpen = (value: string): boolean => options.some((option) => option.id === value && !option.hasBegun)
    const fixed = before ? valuesOf(before, id).filter((value) => !isOpen(value)) : []
    const hasBegun = fixed.some((value) => options.some((option) => option.id === value))
    const chosen = values.filter(isOpen)
    return [id, kind === "MULTIPLE" ? [...fixed, ...chosen] : hasBegun || chosen.length === 0 ? fixed : chosen] as const
  })
  return Object.fromEntries(entries)
}

/** The whole party after a reply, which removes nobody. A name that is sent again is the same guest, and a no adds none. */
function wantedGuests(reply: OwnReply, form: OwnForm): WantedGuest[] {
  const leftOut = new Set(form.guests.filter(({ id }) => reply.guests.every((guest) => guest.id !== id)))
  const occasion = occasionOfGuests(form)
  const yes = occasion?.options.find(({ label }) => label === YES)
  const sent = reply.guests.map((guest): WantedGuest => {
    const listed = guest.id
      ? form.guests.find(({ id }) => id === guest.id)
      : [...leftOut].find((other) => nameGiven(other) === guest.name)
    if (listed) leftOut.delete(listed)
    const answers = offeredAnswers(guest.answers, ofGuests(form), listed)
    // A yes for somebody who comes only to the occasion is a yes to that, whatever their host answers.
    const isAtOccasion = guest.reply === "COMING" && listed?.absentDays.length === form.days.length
    return {
      ...guest,
      id: guest.id ?? listed?.id,
      reply: guest.id ? guest.reply : "SAME",
      answers: isAtOccasion && occasion && yes ? { ...answers, [occasion.id]: [yes.id] } : answers,
    }
  })
  return [
    ...[...leftOut].map((guest) => ({ id: guest.id, name: nameGiven(guest) })),
    ...sent.filter(({ id }) => id || reply.reply === "COMING"),
  ]
}

/** What an attendee's form changes. A no changes none of their choices, so these are there if they come after all. */
export function wantedBy(reply: OwnReply, form: OwnForm): Wanted {
  const { own, days, questions } = form
  const guests = wantedGuests(reply, form)
  if (reply.reply === "DECLINED") return { id: own.id, reply: "DECLINED", guests }
  return {
    id: own.id,
    reply: "COMING",
    absentDays: reply.days && days.filter((day) => !reply.days?.includes(day)),
    answers: offeredAnswers(reply.answers, questions, own),
    guests,
  }
}

/** The guests who need a place that they do not have, if their host comes. */
export const joiningGuests = (wanted: readonly WantedGuest[], { guests }: OwnForm): WantedGuest[] =>
  wanted.filter(({ id, reply }) => {
    const listed = guests.find((guest) => guest.id === id)
    return listed?.reply !== "COMING" && (reply ? reply !== "DECLINED" : listed?.followsHost)
  })

/** Takes out the new guests whose name, or given name, is a partner's. What was typed for them counts for that partner. */
export function withoutListedGuests(reply: OwnReply, form: OwnForm): OwnReply {
  const partnerNamed = ({ id, name }: OwnReply["guests"][number]): Partner | undefined => {
    const key = id ? "" : spellingKey(name)
    return form.partners.find((partner) =>
      [partner.name, ...partner.name.split(" ", 1)].some((own) => key !== "" && spellingKey(own) === key),
    )
  }
  const partners = new Map(reply.partners?.map((partner) => [partner.id, partner]))
  for (const guest of reply.reply === "COMING" ? reply.guests : []) {
    const { id } = partnerNamed(guest) ?? {}
    if (!id) continue
    const { answers, diet = "" } = partners.get(id) ?? {}
    partners.set(id, { id, reply: "COMING", answers: { ...answers, ...guest.answers }, diet: guest.diet || diet })
  }
  return { ...reply, guests: reply.guests.filter((guest) => !partnerNamed(guest)), partners: [...partners.values()] }
}

/** What the form changes for the partners whom its holder answers for. `joins`: they did not come so far, and now do. */
export function wantedForPartners(reply: OwnReply, form: OwnForm): (Wanted & { diet: string; joins: boolean })[] {
  return form.partners.flatMap((partner) => {
    const given = reply.partners?.find(({ id }) => id === partner.id)
    if (!given || !partner.isAnsweredFor) return []
    const comes = given.reply === "SAME" ? reply.reply : given.reply
    return {
      id: partner.id,
      reply: comes,
      answers: offeredAnswers(given.answers, ofGuests(form), partner),
      diet: given.diet,
      joins: comes === "COMING" && partner.reply !== "COMING",
    }
  })
}

export type ReplyFault =
  | { readonly code: "party_too_large" | "reply_needs_day" }
  | { readonly code: "choice_on_other_day" | "guest_needs_host"; readonly option: string }

/** Why a yes cannot be taken; null if it can. */
export function findReplyFault(reply: OwnReply, form: OwnForm): ReplyFault | null {
  if (reply.reply === "DECLINED") return null
  if (wantedGuests(reply, form).length > mostGuestsOf(form)) return { code: "party_too_large" }
  const hadDays = form.own.absentDays.length < form.days.length
  if (reply.days?.length === 0 && hadDays) return { code: "reply_needs_day" }
  const occasion = occasionOfGuests(form)
  const yes = occasion?.options.find(({ label }) => label === YES)
  if (occasion && yes && reply.guests.some(({ id }) => !id) && !reply.answers[occasion.id]?.includes(yes.id))
    return { code: "guest_needs_host", option: occasion.label }
  // A yes to a dinner may stand without its day.
  const [stray] = form.questions.flatMap(({ id, kind, options }) =>
    options.filter(
      (option) =>
        kind !== "YES_NO" &&
        reply.answers[id]?.includes(option.id) &&
        !valuesOf(form.own, id).includes(option.id) &&
        option.day !== null &&
        reply.days?.includes(option.day) === false,
    ),
  )
  return stray ? { code: "choice_on_other_day", option: stray.label } : null
}

/** Somebody who is not on the list, and so holds no place. */
export const STRANGER: Attendee = {
  id: "",
  personId: "",
  name: "",
  isUnnamed: false,
  guestOfId: null,
  partnerId: null,
  reply: "DECLINED",
  hasReplied: false,
  absentDays: [],
  answers: [],
}

export const formOfStranger = (form: BlankForm): OwnForm => ({ ...form, own: STRANGER, guests: [], partners: [] })
