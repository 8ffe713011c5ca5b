import { isTownshipCongress } from "@/lib/core/events/rules/township"
import { type DetailChecks, detailChecks, type EventPart, hitForAll } from "@/lib/core/findings/rules/details"
import { lookAlikeNames } from "@/lib/core/names/rules/look-alike"
import { groupedBy } from "@/lib/kernel/grouped"
import { whileSame } from "@/lib/kernel/recent"
import { isPlaceholder, stillListed } from "./rules/entry-kind"
import type { Participant } from "./schema"

/** What the checks need of people beyond the plan, by participation id. It holds no numbers or addresses. */
export type ListFacts = {
  readonly unreachable: readonly string[]
  /** Those who have the same name and the same phone. */
  readonly doubles: readonly (readonly string[])[]
  /** Characters in names that the print fonts lack. */
  readonly unprintable: readonly string[]
  /** A mark of what stands on each printed badge. */
  readonly badges: Readonly<Record<string, string>>
}
type Part = EventPart & { readonly plan: { readonly participants: readonly Participant[] }; readonly list: ListFacts }

const HEAD = /^(代表团)?[团组]长$/u
const namesOf = (people: readonly Participant[]): string[] => people.map(({ name }) => name)
/** The sets of people who share a key. Those with the key "" share nothing. */
const sharing = (people: readonly Participant[], keyOf: (person: Participant) => string): Participant[][] =>
  [...groupedBy(people, keyOf)].flatMap(([key, own]) => (key !== "" && own.length > 1 ? [own] : []))
const headsAmong = (people: readonly Participant[]) =>
  people.filter(({ duty, groupId }) => groupId !== null && HEAD.test(duty))
const doublesIn = ({ plan, list }: Part) =>
  list.doubles.map((ids) => plan.participants.filter(({ id }) => ids.includes(id)))
const lookAlikesAmong = whileSame(
  (together: readonly Participant[]) => together[0],
  (together) => lookAlikeNames(namesOf(together)),
)
const namedIn = ({ participants }: Part["plan"]): Participant[] =>
  stillListed(participants).filter((person) => !isPlaceholder(person))

const ofList = { area: "people", mendedAt: "list" } as const

const ofPersons: DetailChecks<Part> = {
  listed_twice: {
    ...ofList,
    severity: "blocksGate",
    find: (part) =>
      hitForAll(doublesIn(part).flatMap((own) => (headsAmong(own).length < 2 ? (own[0]?.name ?? []) : []))),
  },
  leads_two_groups: {
    ...ofList,
    severity: "blocksGate",
    find: (part) =>
      doublesIn(part)
        .map(headsAmong)
        .flatMap((own) =>
          own.length > 1
            ? hitForAll(
                own.map(({ groupName }) => groupName),
                { values: { name: own[0]?.name ?? "" } },
              )
            : [],
        ),
  },
  namesakes_alike: {
    ...ofList,
    area: "cards",
    severity: "warning",
    find({ plan, list }) {
      const doubles = new Set(list.doubles.flat())
      const namesakes = sharing(namedIn(plan), ({ id, name }) => (doubles.has(id) ? "" : name)).flat()
      return hitForAll(
        sharing(namesakes, (person) =>
          [person.name, person.groupId, person.sex, person.ethnicity, person.unit].join(),
        ).flatMap(([first]) => first?.name ?? []),
      )
    },
  },
  names_look_alike: {
    ...ofList,
    area: "cards",
    severity: "warning",
    // Among thousands, many sound alike. They are taken for each other where they sit and are listed together.
    find: ({ plan }) =>
      hitForAll(sharing(namedIn(plan), ({ category, groupId }) => groupId ?? category).flatMap(lookAlikesAmong)),
  },
  name_with_stray_sign: {
    ...ofList,
    area: "cards",
    severity: "blocksGate",
    find: ({ plan }) =>
      hitForAll(
        namesOf(namedIn(plan)).filter((name) =>
          /[?？*□\ufffd\u2e80-\u2fdf\uf900-\ufaff]|\p{Script=Han}[\w\s]/u.test(name),
        ),
      ),
  },
  name_unprintable: {
    ...ofList,
    area: "cards",
    severity: "blocksGate",
    find: ({ plan, list }) =>
      hitForAll(
        namesOf(stillListed(plan.participants)).filter((name) => list.unprintable.some((sign) => name.includes(sign))),
      ),
  },
  unreachable: {
    ...ofList,
    area: "notice",
    severity: "warning",
    find({ plan, list }) {
      const ids = new Set(list.unreachable)
      return hitForAll(namesOf(plan.participants.filter(({ id }) => ids.has(id))))
    },
  },
}

const ofGroups: DetailChecks<Part> = {
  group_without_head: {
    ...ofList,
    severity: "warning",
    find: ({ plan }) =>
      hitForAll(
        [...groupedBy(stillListed(plan.participants), ({ groupName }) => groupName)].flatMap(([name, own]) =>
          name !== "" && headsAmong(own).length === 0 ? name : [],
        ),
      ),
  },
  group_with_two_heads: {
    ...ofList,
    severity: "warning",
    // A delegation may have several 组长 of its small groups.
    find: ({ plan }) =>
      sharing(headsAmong(stillListed(plan.participants)), ({ category, duty, groupName }) =>
        category !== "STAFF" && duty === "组长" ? "" : groupName,
      ).flatMap((own) => hitForAll(namesOf(own), { values: { group: own[0]?.groupName ?? "" } })),
  },
  without_delegation: {
    ...ofList,
    severity: "warning",
    source: "《代表法》第十四条",
    find({ plan, event }) {
      if (isTownshipCongress(event.title)) return []
      const deputies = namedIn(plan).filter(({ category }) => category === "DEPUTY")
      return deputies.some(({ groupId }) => groupId !== null)
        ? hitForAll(namesOf(deputies.filter(({ groupId }) => groupId === null)))
        : []
    },
  },
  rank_twice: {
    area: "seats",
    mendedAt: "people",
    severity: "blocksGate",
    find: ({ plan }) =>
      sharing(stillListed(plan.participants), ({ rank, standsForId }) =>
        standsForId ? "" : String(rank ?? ""),
      ).flatMap((own) => hitForAll(namesOf(own), { values: { rank: own[0]?.rank ?? 0 } })),
  },
  too_many_staff: {
    ...ofList,
    severity: "warning",
    find({ plan, event }) {
      const participants = stillListed(plan.participants)
      const most = event.settings.limits.staffPercent
      const count = participants.filter(({ category }) => category === "STAFF").length
      // A small meeting needs a few hands, whatever its size.
      return most > 0 && count > 10 && 100 * count > most * (participants.length - count)
        ? [{ values: { count, most } }]
        : []
    },
  },
  too_many_people: {
    ...ofList,
    severity: "warning",
    find({ plan, event }) {
      const participants = stillListed(plan.participants)
      const most = event.settings.limits.mostPeople
      return most > 0 && participants.length > most ? [{ values: { count: participants.length, most } }] : []
    },
  },
}

export const peopleChecks = detailChecks<Part>("people", ["plan", "event", "list"], { ...ofPersons, ...ofGroups })
