import { messageOfData } from "@/lib/kernel/sentence"
import { participantsOf } from "@/lib/people/queries/participants"
import { displayNames } from "@/lib/people/rules/display-names"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { electionSetup } from "@/lib/votes/schema/election"
import type { HeldLine, LineWords } from "./line-words"
import type { WholePerson } from "./person"

type Leads = { ownerId: string | null; backupId: string | null; leaderId?: string | null }

/** What the person does at their events, as lines of their copy. Callers check permissions. */
export async function rolesOf(person: WholePerson, words: LineWords): Promise<HeldLine[]> {
  const ids = person.participations.map(({ id }) => id)
  const parts = [workOf(ids, words), dutyOf(ids, words), actingOf(ids, words), ballotsOf(person, words)]
  return (await Promise.all(parts)).flat()
}

/** Tasks, areas and contingency plans. */
async function workOf(ids: string[], { t, locale, joined }: LineWords): Promise<HeldLine[]> {
  const tasks = wordsFor(locale, "tasks")
  const own = { in: ids }
  const answering = [{ ownerId: own }, { backupId: own }]
  const leading = { OR: [...answering, { leaderId: own }] }
  const [led, helped, areas, plans] = await Promise.all([
    db().task.findMany({ where: leading, orderBy: { id: "asc" } }),
    db().task.findMany({ where: { helpers: { some: { participationId: own } } }, orderBy: { id: "asc" } }),
    db().areaLead.findMany({ where: leading }),
    db().contingencyPlan.findMany({ where: { OR: answering }, orderBy: { id: "asc" } }),
  ])
  const lines = (section: string, leads: Leads, value: string): HeldLine[] =>
    (["owner", "backup", "leader"] as const)
      .filter((role) => ids.includes(leads[`${role}Id`] ?? ""))
      .map((role) => [section, t(`roles.${role}`), value])
  return [
    ...led.flatMap((task) => lines(tasks("title"), task, joined(task.title, task.result))),
    ...helped.map(({ title }): HeldLine => [tasks("title"), t("roles.helper"), title]),
    ...areas.flatMap((lead) => lines(t("sections.areas"), lead, messageOfData(tasks, `areas.${lead.area}`))),
    ...plans.flatMap((plan) => lines(wordsFor(locale, "incidents")("plans"), plan, plan.title)),
  ]
}

/** Their role on duty, shifts, and leave from them. */
async function dutyOf(ids: string[], { locale, stamp }: LineWords): Promise<HeldLine[]> {
  const t = wordsFor(locale, "duty")
  const where = { participationId: { in: ids } }
  const [members, shifts, leave] = await Promise.all([
    db().dutyMember.findMany({ where }),
    db().dutyShift.findMany({ where: { holderId: { in: ids } }, orderBy: { startsAt: "asc" } }),
    db().dutyLeave.findMany({ where }),
  ])
  const span = ({ startsAt, endsAt }: { startsAt: Date; endsAt: Date }, of: string): string =>
    `${stamp(startsAt, of)} – ${stamp(endsAt, of)}`
  return [
    ...members.map(({ role }): HeldLine => [t("title"), "", messageOfData(t, `roles.${role}`)]),
    ...shifts.map(
      (shift): HeldLine => [t("title"), span(shift, shift.eventId), messageOfData(t, `roles.${shift.role}`)],
    ),
    ...leave.map((away): HeldLine => [t("title"), span(away, away.participationId), t("leave")]),
  ]
}

/** For whom they act or stand in, and for which rostrum they said they would come. */
async function actingOf(ids: string[], { t, locale, stamp }: LineWords): Promise<HeldLine[]> {
  const units = wordsFor(locale, "units")
  const own = { in: ids }
  const [agents, represented, confirmations] = await Promise.all([
    db().unitAgent.findMany({ where: { participationId: own } }),
    db().participation.findMany({
      where: { OR: [{ substitutes: { some: { id: own } } }, { presence: { some: { substituteId: own } } }] },
      select: { person: { select: { name: true } } },
    }),
    db().rostrumConfirmation.findMany({
      where: { participationId: own },
      include: { meeting: { select: { title: true } } },
    }),
  ])
  return [
    ...agents.map(({ role, unit }): HeldLine => [units("title"), messageOfData(units, `roles.${role}`), unit]),
    ...represented.map(({ person }): HeldLine => [t("sections.leave"), t("roles.substitute"), person.name]),
    ...confirmations.map(
      ({ at, participationId, meeting }): HeldLine => [
        t("sections.leave"),
        stamp(at, participationId),
        t("values.confirmed", { meeting: meeting.title }),
      ],
    ),
  ]
}

/** Where they stand for election or count the votes. Ballots name people as the list shows them; drafts are left out. */
async function ballotsOf({ participations }: WholePerson, { t, locale, joined }: LineWords): Promise<HeldLine[]> {
  const votes = wordsFor(locale, "votes")
  const lines: HeldLine[] = []
  for (const { id, eventId } of participations) {
    const elections = await db().election.findMany({
      where: { eventId, state: { not: "draft" } },
      orderBy: { id: "asc" },
    })
    const name = elections.length > 0 ? (displayNames(await participantsOf(eventId)).get(id) ?? "") : ""
    for (const { title, setup } of elections) {
      const { posts, ...teams } = electionSetup.parse(setup)
      for (const post of posts)
        if (post.candidates.includes(name))
          lines.push([t("sections.elections"), t("roles.candidate"), joined(title, post.id)])
      for (const team of ["tellers", "chiefTellers", "counters"] as const)
        if (teams[team].includes(name)) lines.push([t("sections.elections"), votes(team), title])
    }
  }
  return lines
}
