import { openChannels } from "@/lib/core/channels/queries"
import { hasOpenChannel, routeOf } from "@/lib/core/channels/rules"
import type { Writing } from "@/lib/core/contracts/change"
import { wordedMail } from "@/lib/core/notices/rules/compose"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { enqueue, type OutgoingMail } from "@/lib/core/notices/store/outbox"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { actorId } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { readerLocale } from "@/lib/kernel/office-profile"
import { baseUrl } from "@/lib/platform/base-url"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { loadAssigner } from "@/lib/session/tasks/queries/own-sheet"
import { problemPage, workLabel } from "../rules"
import type { ProblemRow } from "../schema"

type Organiser = {
  readonly id: string
  readonly name: string
  readonly locale: Locale
  /** The account's address if mail can be sent to it, or else "". */
  readonly email: string
  /** The account's person, if a channel reaches them. */
  readonly personId: string | null
  readonly isMember: boolean
}

/** Of those who can answer and be reached: whoever assigned the task, or else the event's planners, or else the administrators. */
async function loadOrganisers({ tx, event }: Writing, { taskId, participationId }: ProblemRow): Promise<Organiser[]> {
  const open = await openChannels(tx)
  const users = await tx.user.findMany({
    where: {
      disabledAt: null,
      OR: [{ role: "ADMINISTRATOR" }, { memberships: { some: { eventId: event.id } } }],
      person: { isNot: { participations: { some: { id: participationId } } } },
    },
    select: {
      id: true,
      displayName: true,
      role: true,
      email: true,
      language: true,
      person: { select: { id: true, email: true, phone: true } },
      memberships: { where: { eventId: event.id }, select: { areas: true } },
    },
  })
  const reachable = users
    .filter(({ id, displayName: name, role, memberships }) =>
      mayPlanTasks({ kind: "user", id, name, role }, memberships[0] ?? null),
    )
    .map(
      ({ id, displayName, email, language, person, memberships }): Organiser => ({
        id,
        name: displayName,
        locale: readerLocale(language),
        email: email && open.has("mail") ? email : "",
        personId: person && hasOpenChannel(open, routeOf(open, person, null)) ? person.id : null,
        isMember: memberships.length > 0,
      }),
    )
    .filter(({ email, personId }) => email || personId)
  const assigner = taskId ? await loadAssigner([{ id: taskId }], tx) : null
  const circles = [reachable.filter(({ id }) => id === assigner?.id), reachable.filter(({ isMember }) => isMember)]
  return circles.find((circle) => circle.length > 0) ?? reachable
}

/** Mails an account the address at which it answers. An account without an address is reached through its person's channels. */
export async function tellOrganisers(writing: Writing, problem: ProblemRow): Promise<void> {
  const { tx, event, now } = writing
  const organisers = await loadOrganisers(writing, problem)
  const words = (locale: Locale): ToldWords => ({
    title: wordsFor(locale, "problems")("reported", {
      name: problem.name,
      work: workLabel(problem, event.zone, locale),
    }),
    body: problem.text,
    lines: [],
  })
  const href = `${baseUrl()}/events/${event.id}/${problemPage(problem)}`
  const mailTo = ({ id, name, locale, email }: Organiser): OutgoingMail => {
    const t = wordsFor(locale, "notices")
    const own = wordsFor(locale, "problems")
    const { title, body } = words(locale)
    const mail = wordedMail(t("mail.subject", { event: event.shortTitle, title }), {
      locale,
      title: event.shortTitle,
      heading: title,
      greeting: t("mail.greeting", { name }),
      body,
      button: { label: own("answer"), line: own("mail.answerAt", { href }), href },
    })
    const payload = { ...mail, to: email, name, eventId: event.id }
    return { kind: "problem", dedupeKey: `problem:${problem.id}:${id}`, payload }
  }
  await enqueue(tx, organisers.filter(({ email }) => email).map(mailTo), now)
  const personIds = organisers.filter(({ email }) => !email).flatMap(({ personId }) => personId ?? [])
  await tellPersons(tx, { noun: "problem", topic: event.shortTitle, personIds, words, eventId: event.id }, now)
}

/** Sends the reporter the answer, and says whether the work is still theirs. */
export async function tellReporter({ tx, actor, event, now }: Writing, problem: ProblemRow): Promise<void> {
  const { id, participationId, answer, answeredBy: name, hasWork, until } = problem
  const words = (locale: Locale): ToldWords => {
    const t = wordsFor(locale, "problems")
    return {
      title: t("mail.answered", { work: workLabel(problem, event.zone, locale) }),
      body: [answer && t("answerIs", { name, answer }), !hasWork && t("noLongerYours")].filter(Boolean).join("\n"),
      lines: [],
      whole: { about: id, until: until ? toMinutes(until) : undefined },
    }
  }
  await tellPeople(tx, event, { key: `problem:${id}`, to: [participationId], words, madeBy: [actorId(actor)] }, now)
}
