import { issueInput, saveElectionInput } from "@/lib/day/votes/schema/election"
import {
  announceElection,
  approveElection,
  issueBallots,
  saveElection,
  typeSheet,
} from "@/lib/day/votes/store/election"
import { db } from "@/lib/platform/db"
import { minutesAfter } from "../days"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"
import type { Sitting } from "./sitting"

/** Elects the chairperson and four of five candidates as vice-chairpersons. Two people type the count. */
export async function electChairpersons(
  { organiser, checker }: DemoOffice,
  { meeting, startsAt, voters }: Sitting,
): Promise<void> {
  const names = (await listedIn(meeting.eventId, "DEPUTY")).map(({ name }) => name)
  const counters = (await listedIn(meeting.eventId, "STAFF")).slice(0, 2).map(({ name }) => name)
  const posts = [
    { id: "县人大常委会主任", office: "chief", round: "first", seats: 1, candidates: names.slice(0, 1) },
    { id: "县人大常委会副主任", office: "vice", round: "first", seats: 4, candidates: names.slice(1, 6) },
  ]
  const draft = {
    ...meeting,
    electionId: null,
    title: "选举县人大常委会主任、副主任",
    colour: "pink",
    setup: { posts, counters },
  }
  must("election", await saveElection(organiser, saveElectionInput.parse(draft), startsAt))
  const election = { ...meeting, electionId: (await db().election.findFirstOrThrow({ where: meeting })).id }
  must("tellers", await approveElection(organiser, election, minutesAfter(startsAt, 10)))
  must(
    "ballots",
    await issueBallots(organiser, issueInput.parse({ ...election, issued: voters }), minutesAfter(startsAt, 20)),
  )
  const count = (votes: number[]) => ({
    valid: voters,
    void: 0,
    candidates: votes.map((given) => ({ for: given, against: voters - given, abstain: 0 })),
    others: [],
  })
  const counts = [count([voters - 1]), count([voters - 4, voters - 6, voters - 9, voters - 13, 29])]
  const sheet = { ...election, boxId: "1", returned: voters, posts: counts }
  for (const typist of [organiser, checker]) must("count", await typeSheet(typist, sheet, minutesAfter(startsAt, 70)))
  must("result", await announceElection(organiser, election, minutesAfter(startsAt, 90)))
}
