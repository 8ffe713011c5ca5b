import { writeAudit } from "@/lib/core/audit/store"
import type { Named, OnChange } from "@/lib/core/contracts/change"
import { kindsOf } from "@/lib/core/contracts/change-kinds"
import { passingRoles, staffAmong } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { Participant } from "@/lib/core/people/schema"
import { accept } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { electionsIn } from "../queries"

const say = wordsOf("votes")
const LISTS = ["tellers", "counters"] as const

/** Elections whose ballots have not been issued. */
const electionsToCome = async (eventId: string, tx: Tx) =>
  (await electionsIn(eventId, tx)).filter(({ state }) => state === "draft" || state === "approved")

/**
 * A teller is followed by an ordinary member of the same delegation who is no candidate, a counter by staff. The meeting has to
 * approve a new teller, so the election is a draft again. Every delegation needs a teller, so its only one is also followed when they
 * change delegation.
 */
const tellers = passingRoles({
  title: () => say((t) => t("onChange.title")),
  page: "attendance",
  async holders({ event, before }, tx) {
    const named = (await electionsToCome(event.id, tx)).flatMap(({ setup }) => LISTS.flatMap((list) => setup[list]))
    return before.participants.filter(({ name }) => named.some((own) => own.includes(name))).map(({ id }) => id)
  },
  async held({ person, covers, others }, change, tx) {
    const { event, before } = change
    const isRegrouped = kindsOf(change).has("regrouped")
    const elections = await electionsToCome(event.id, tx)
    const names = displayNames(elections.length > 0 ? before.participants : [])
    const own = names.get(person.id) ?? person.name
    return elections.flatMap(({ id, title, meetingId, setup, state }) => {
      const meeting = before.meetings.find((other) => other.id === meetingId)
      if (!meeting || meeting.cancelled || !covers(meeting)) return []
      const posts = elections.filter((other) => other.meetingId === meetingId).flatMap((other) => other.setup.posts)
      const busy = new Set([
        ...setup.tellers,
        ...setup.counters,
        ...posts.flatMap(({ candidates, shortlisted = [] }) => [...candidates, ...shortlisted]),
      ])
      const isTeller = (other: Participant): boolean => setup.tellers.includes(names.get(other.id) ?? other.name)
      const lists = isRegrouped ? LISTS.filter((list) => list === "tellers" && !others(meeting).some(isTeller)) : LISTS
      return lists
        .filter((list) => setup[list].includes(own))
        .map((list) => {
          const free = others(meeting).filter((other) => !busy.has(names.get(other.id) ?? other.name))
          const there = resolveScope(meeting.scopes, before.participants)
          const members = free.filter((other) => other.category === "DEPUTY" && there.has(other.id)).reverse()
          const fellows = members.filter(({ groupId }) => groupId === person.groupId)
          const post = list === "tellers" && setup.chiefTellers.includes(own) ? "chiefTellers" : list
          return {
            key: `${list} ${id}`,
            meetingId: meeting.id,
            name: say((t) => `${title} · ${t(post)}`),
            successors: list === "tellers" ? [...new Set([...fellows, ...members])] : staffAmong(free, person),
            memo: state,
          }
        })
    })
  },
  async pass({ tx, actor, event }, { key, from, to, back, memo }) {
    const [list, id] = key.split(" ")
    const election = (await electionsToCome(event.id, tx)).find((other) => other.id === id)
    if (!election || !from || !to) return accept(false)
    const { setup, title } = election
    const names = displayNames(await participantsOf(event.id, tx))
    const renames = from.id === to.id
    const listedAs = (person: Named): string => (renames ? undefined : names.get(person.id)) ?? person.name
    const holders = list === "tellers" ? setup.tellers : setup.counters
    const old =
      holders.find((name) => name === listedAs(from)) ??
      holders.find((name) => splitAnnotation(name).name === from.name)
    if (old === undefined) return accept(false)
    const swapped = (all: readonly string[]): string[] => all.map((name) => (name === old ? listedAs(to) : name))
    const lists = {
      tellers: swapped(setup.tellers),
      chiefTellers: swapped(setup.chiefTellers),
      counters: swapped(setup.counters),
    }
    const state = renames || list === "counters" ? election.state : back && memo === "approved" ? memo : "draft"
    await tx.election.update({ where: { id }, data: { setup: { ...setup, ...lists }, state } })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "election.update",
      subject: { kind: "meeting", id: election.meetingId, title },
      before: { names: [old] },
      after: { names: [listedAs(to)] },
    })
    return accept(true)
  },
})

export const onChange = { tellers } satisfies OnChange
