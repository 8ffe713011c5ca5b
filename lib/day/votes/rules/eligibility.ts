import { nameKey, normaliseName } from "@/lib/core/names/rules/normalise"
import type { HeadFigures } from "@/lib/day/attendance/schema/head-count"
import type { Roll, RollPerson } from "@/lib/day/attendance/schema/register"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { Sentence } from "@/lib/kernel/sentence"
import type { ElectionPost, KeptElection } from "../schema/election"
import { candidateRange, heldBeside, legalSurplus, ownSurplus } from "./candidates"
import { isForDeputies } from "./offices"
import { mayBeSamePerson } from "./write-ins"

/** What these rules read of a roll. */
export type Voters = Pick<Roll, "people" | "groups" | "quorum">
type Whereabouts = Pick<HeadFigures, "excused" | "missing" | "out">

const byNameKey = oncePer((people: readonly RollPerson[]) => groupedBy(people, ({ name }) => nameKey(name)))

/** Whom a name can mean: the one whom the list shows exactly so, or else all who bear it. */
export function peopleCalled({ people }: Voters, name: string): RollPerson[] {
  const bearers = byNameKey(people).get(nameKey(name)) ?? []
  const exact = bearers.filter((person) => normaliseName(person.name) === normaliseName(name))
  return exact.length > 0 ? exact : bearers.filter((person) => mayBeSamePerson(person.name, name))
}

const problem = (key: string, values: Sentence["values"] = {}): Sentence => ({ key: `problem.${key}`, values })

/** One sentence for each list that has names. */
const naming = (lists: Readonly<Record<string, readonly string[]>>, values: Sentence["values"] = {}): Sentence[] =>
  Object.entries(lists)
    .filter(([, list]) => list.length > 0)
    .map(([key, list]) => problem(key, { ...values, names: { list } }))

const repeated = (names: readonly string[]): string[] => names.filter((name, at) => names.indexOf(name) < at)

const namesakeProblems = (names: readonly string[], roll: Voters): Sentence[] =>
  names
    .map((name) => ({ name, list: peopleCalled(roll, name).map((person) => person.name) }))
    .filter(({ list }) => list.length > 1)
    .map(({ name, list }) => problem("namesakes", { name, names: { list } }))

/** Whether the number of candidates, and the 差额 itself, are what 地方组织法 art. 27 asks for. */
function numberProblem(post: ElectionPost): Sentence | undefined {
  const { id, surplus, round } = post
  const legal = legalSurplus(post)
  const { least, most } = candidateRange(post)
  const count = post.candidates.length + (post.shortlisted?.length ?? 0)
  if (ownSurplus(post) !== "none") {
    if (surplus === undefined && round === "preliminary") return problem("noSurplus", { post: id })
    if (surplus !== undefined && (surplus < legal.least || surplus > legal.most))
      return problem("surplusUnlawful", { post: id, ...legal })
  }
  if (round === "preliminary")
    return count <= most && !post.shortlisted ? problem("needlessPreliminary", { post: id }) : undefined
  if (count < least) return problem("tooFew", { post: id, least })
  return count > most ? problem("tooMany", { post: id, most }) : undefined
}

/** In a meeting of the congress its members are the deputies in office. */
const isDeputy = ({ quorum }: Voters, { category, member, barred }: RollPerson): boolean =>
  category === "DEPUTY" && !barred && (member || quorum?.body !== "congress")

function postProblems(post: ElectionPost, roll: Voters): Sentence[] {
  const { id, candidates, outsiders = [] } = post
  const forDeputies = isForDeputies(post)
  const ofList = candidates.filter((name) => !outsiders.includes(name))
  const notListed = ofList.filter((name) => peopleCalled(roll, name).length === 0)
  const noDeputy = (name: string) =>
    outsiders.includes(name) || !peopleCalled(roll, name).some((person) => isDeputy(roll, person))
  const wrongNumber = numberProblem(post)
  return [
    ...(wrongNumber ? [wrongNumber] : []),
    ...repeated(candidates).map((name) => problem("twice", { post: id, name })),
    ...namesakeProblems(ofList, roll),
    ...naming(
      { notListed, noDeputy: candidates.filter((name) => forDeputies && !notListed.includes(name) && noDeputy(name)) },
      { post: id },
    ),
  ]
}

const candidatesIn = (posts: readonly ElectionPost[]): Set<string> =>
  new Set(posts.flatMap(({ candidates, shortlisted = [] }) => [...candidates, ...shortlisted]))

/** The candidates for posts of the congress itself whose mandate has ended or is suspended. */
export const barredCandidates = (posts: readonly ElectionPost[], { people }: Voters): string[] =>
  [...candidatesIn(posts.filter(isForDeputies))].filter((name) =>
    people.some((person) => person.name === name && person.barred),
  )

/** Members who could be tellers: they come, and are no candidates. */
const possibleTellers = (roll: Voters, candidates: ReadonlySet<string>): RollPerson[] =>
  roll.people.filter(({ member, away, name }) => member && !away && !candidates.has(name))

const idsNotInRoom = ({ excused, missing, out }: Whereabouts): Set<string> => new Set([...excused, ...missing, ...out])

/** The members among these names who were not in the room when heads were counted. */
export function notInRoom(names: readonly string[], roll: Voters, figures: Whereabouts): string[] {
  const away = idsNotInRoom(figures)
  return names.filter((name) => roll.people.some((person) => person.name === name && away.has(person.id)))
}

/** One teller for each delegation, from its ordinary members, and one who is in the room where there is any. */
export function proposeTellers(roll: Voters, posts: readonly ElectionPost[], figures: Whereabouts): string[] {
  const away = idsNotInRoom(figures)
  const byGroup = groupedBy(possibleTellers(roll, candidatesIn(posts)), ({ group }) => group)
  return roll.groups.flatMap((group) => {
    const own = byGroup.get(group) ?? []
    return (own.findLast(({ id }) => !away.has(id)) ?? own.at(-1))?.name ?? []
  })
}

/** What keeps one of a meeting's elections from being put to it. */
export function electionProblems(
  { id, setup: { posts, tellers, chiefTellers, counters } }: Pick<KeptElection, "id" | "setup">,
  elections: readonly KeptElection[],
  roll: Voters,
): Sentence[] {
  const candidates = candidatesIn([...posts, ...heldBeside(elections, id).flatMap(({ setup }) => setup.posts)])
  const possible = possibleTellers(roll, candidates)
  const groups = new Set(roll.quorum?.body === "congress" ? possible.flatMap(({ group }) => group || []) : [])
  const isPossible = (name: string) => possible.some((person) => person.name === name)
  return [
    ...posts.flatMap((post) => postProblems(post, roll)),
    ...namesakeProblems([...tellers, ...counters], roll),
    ...naming({
      candidateWorks: [...tellers, ...counters].filter((name) => candidates.has(name)),
      tellerNoMember: tellers.filter(
        (name) => !candidates.has(name) && !isPossible(name) && peopleCalled(roll, name).length < 2,
      ),
      groupWithoutTeller: [...groups].filter(
        (group) => !possible.some((person) => person.group === group && tellers.includes(person.name)),
      ),
      chiefNoTeller: chiefTellers.filter((name) => !tellers.includes(name)),
      tellerCounts: counters.filter((name) => tellers.includes(name)),
      postTwice: repeated(posts.map((post) => post.id)),
    }),
    ...(chiefTellers.length === 0 ? [problem("noChief")] : []),
    ...(counters.length === 0 ? [problem("noCounter")] : []),
  ]
}

/** A post in government, supervision, a court or a procuratorate, as a list writes it. */
const STATE_ORGAN = /政府|监察|监委|法院|检察院|局$|局长|[省市州县区旗乡镇]长/

/** What the office should know, although it stops nothing yet. Nobody is missed while nobody has come. */
export function electionWarnings(
  { posts, tellers }: KeptElection["setup"],
  roll: Voters,
  figures: Whereabouts & Pick<HeadFigures, "tally">,
): Sentence[] {
  const absent = (names: readonly string[]) => (figures.tally.came > 0 ? notInRoom(names, roll, figures) : [])
  return naming({
    tellersAbsent: absent(tellers),
    candidatesAbsent: absent([...candidatesIn(posts)]),
    // They may stand, but cannot hold both posts (地方组织法 art. 18, 47).
    incompatible: [...candidatesIn(posts.filter(isForDeputies))].filter((name) =>
      peopleCalled(roll, name).some(({ unit }) => STATE_ORGAN.test(unit)),
    ),
  })
}

/** Write-ins who have the votes to be elected were never checked as candidates are. */
export function writeInWarnings(post: ElectionPost, elected: readonly string[], roll: Voters): Sentence[] {
  const isClear = (name: string): boolean => {
    const [only, other] = peopleCalled(roll, name)
    return only !== undefined && !other && (!isForDeputies(post) || isDeputy(roll, only))
  }
  return naming({ writeInUnclear: elected.filter((name) => !post.candidates.includes(name) && !isClear(name)) })
}
