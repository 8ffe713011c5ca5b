"use server"

import { refresh } from "next/cache"
import {
  annulElectionInput,
  boxInput,
  followInput,
  issueInput,
  oneElection,
  returnInput,
  saveElectionInput,
  sheetInput,
} from "@/lib/day/votes/schema/election"
import { annulVoteInput, voteInput } from "@/lib/day/votes/schema/vote"
import {
  announceElection,
  annulElection,
  approveElection,
  followElection,
  issueBallots,
  recountBox,
  returnBallots,
  saveElection,
  typeSheet,
} from "@/lib/day/votes/store/election"
import { annulVote, recordVote } from "@/lib/day/votes/store/vote"
import { timedAction } from "@/lib/platform/action"

export const recordVoteAction = timedAction("vote.create", voteInput, recordVote, refresh)
export const annulVoteAction = timedAction("vote.annul", annulVoteInput, annulVote, refresh)

export const saveElectionAction = timedAction("election.save", saveElectionInput, saveElection, refresh)
export const approveElectionAction = timedAction("election.approve", oneElection, approveElection, refresh)
export const issueBallotsAction = timedAction("election.issue", issueInput, issueBallots, refresh)
export const returnBallotsAction = timedAction("election.return", returnInput, returnBallots, refresh)
export const typeSheetAction = timedAction("election.type", sheetInput, typeSheet, refresh)
export const recountBoxAction = timedAction("election.recount", boxInput, recountBox, refresh)
export const announceElectionAction = timedAction("election.announce", oneElection, announceElection, refresh)
export const annulElectionAction = timedAction("election.annul", annulElectionInput, annulElection, refresh)
export const followElectionAction = timedAction("election.follow", followInput, followElection, refresh)
