import {
  account,
  asStored,
  choice,
  code,
  id,
  inEvent,
  instant,
  named,
  of,
  once,
  perhaps,
  prose,
} from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"
import { boxCount } from "./schema/count"
import { BALLOT_COLOURS, ELECTION_STATES, electionSetup } from "./schema/election"
import { voteFigures } from "./schema/vote"

const vote = voteFigures.shape

export const voteTables = {
  Vote: recordTable({
    id,
    headCountId: of("HeadCount"),
    title: prose(vote.title),
    method: code(vote.method),
    share: code(vote.share),
    yes: code(vote.yes),
    no: code(vote.no),
    abstain: code(vote.abstain),
    notVoting: code(vote.notVoting),
    at: instant,
    byName: account(),
    annulledFor: prose(),
  }),
  Election: recordTable(
    {
      ...inEvent,
      meetingId: once("Meeting"),
      title: prose(named),
      colour: choice(BALLOT_COLOURS),
      state: choice(ELECTION_STATES),
      setup: asStored(prose(electionSetup)),
      followsId: perhaps("Election"),
      headCountId: perhaps("HeadCount"),
      annulledFor: prose(),
      createdAt: instant,
    },
    { unique: [["followsId"]] },
  ),
  CountSheet: recordTable(
    {
      electionId: of("Election"),
      boxId: code(named),
      typistId: code(named),
      typistName: account(),
      figures: asStored(prose(boxCount)),
    },
    {
      key: ["electionId", "boxId", "typistId"],
      // The second typist must not learn the figures of the first.
      inFile: `"electionId" IN (SELECT id FROM "Election" WHERE state IN ('announced', 'annulled'))`,
    },
  ),
}
