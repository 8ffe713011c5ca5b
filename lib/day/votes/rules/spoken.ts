import { listed } from "@/lib/kernel/listed"
import { pick } from "@/lib/kernel/pick"
import type { KeptElection } from "../schema/election"
import type { SpokenRound } from "../schema/spoken"
import { electedTo, placesOf } from "./candidates"
import { electionCount, isVoid, postsToFollow } from "./double-entry"
import { takesOath } from "./offices"
import { roundsOfElection } from "./rehearsal"
import {
  announcementSentences,
  BLANK,
  headsSentence,
  markingSentences,
  returnedSentence,
  roundKinds,
  roundTitle,
  spokenRoundTitle,
  type VoteWords,
  winningSentences,
} from "./sentences"

/** All who work at a meeting can read its script. So candidates are named once they are approved, and votes once they are confirmed. */
function spokenRound(election: KeptElection, earlier: readonly KeptElection[], words: VoteWords): SpokenRound {
  const { t, locale } = words
  const { setup, state, colour } = election
  const counted = state === "announced" ? electionCount(election) : null
  const title = roundTitle(election, words)
  const spokenTitle = spokenRoundTitle(election, t)
  const lastHeld = earlier.findLastIndex((round) => round.state !== "annulled")
  const posts = setup.posts.map((post) => {
    const isPreliminary = post.round === "preliminary"
    return t(isPreliminary ? "spoken.preliminary" : "spoken.post", {
      post: post.id,
      seats: String(isPreliminary && Number.isFinite(placesOf(post)) ? placesOf(post) : post.seats),
      count: post.candidates.length,
      names: state === "draft" ? BLANK : listed(post.candidates, locale),
    })
  })
  return {
    ...pick(election, ["id", "meetingId"]),
    followsId: earlier[lastHeld]?.id ?? null,
    ...pick(setup, ["tellers", "chiefTellers", "counters"]),
    name: (earlier[0] ?? election).title,
    title,
    spokenTitle,
    heading: t("spoken.heading", { number: election.number, round: roundKinds(election, words) }),
    annulled: earlier
      .slice(lastHeld + 1)
      .map((round) => t("spoken.annulled", { number: round.number, more: String(isVoid(round)) })),
    isVoid: isVoid(election),
    posts: setup.posts.map(({ id }) => id),
    isPreliminary: setup.posts.every(({ round }) => round === "preliminary"),
    isDraft: state === "draft",
    isFinal: counted !== null && postsToFollow(election).length === 0,
    ballot: [t("spoken.ballot", { title: spokenTitle, colour: t(`colour.${colour}`) }), ...posts],
    marking: [...markingSentences(election, t), ...winningSentences(election, t)],
    heads: headsSentence(election, t),
    issued: t("spoken.issued", { issued: String(election.figures?.tally.inside ?? BLANK) }),
    returned: returnedSentence(election, t),
    result: counted ? announcementSentences(election, counted, words) : [],
    sworn: (counted?.results ?? [])
      .filter(({ post }) => takesOath(post))
      .flatMap(({ post, result }) => electedTo(post, result)),
  }
}

/** The rounds that are not annulled, in the words of a host script. */
export function spokenRounds(elections: readonly KeptElection[], words: VoteWords): SpokenRound[] {
  const before = ({ id, number }: KeptElection): KeptElection[] =>
    roundsOfElection(id, elections).filter((round) => round.number < number)
  return elections
    .filter(({ state }) => state !== "annulled")
    .map((election) => spokenRound(election, before(election), words))
}
