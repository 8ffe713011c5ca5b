"use server"

import { refresh } from "next/cache"
import {
  annulElectionAsk,
  boxAsk,
  followAsk,
  issueAsk,
  oneElection,
  returnAsk,
  saveElectionAsk,
  sheetAsk,
} from "@/lib/day/votes/schema/election"
import { annulVoteAsk, voteAsk } from "@/lib/day/votes/schema/vote"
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

export const recordVoteAction = timedAction("vote.create", voteAsk, recordVote, refresh)
export const annulVoteAction = timedAction("vote.annul", annulVoteAsk, annulVote, refresh)

export const saveElectionAction = timedAction("election.save", saveElectionAsk, saveElection, refresh)
export const approveElectionAction = timedAction("election.approve", oneElection, approveElection, refresh)
export const issueBallotsAction = timedAction("election.issue", issueAsk, issueBallots, refresh)
export const returnBallotsAction = timedAction("election.return", returnAsk, returnBallots, refresh)
export const typeSheetAction = timedAction("election.type", sheetAsk, typeSheet, refresh)
export const recountBoxAction = timedAction("election.recount", boxAsk, recountBox, refresh)
export const announceElectionAction = timedAction("election.announce", oneElection, announceElection, refresh)
export const annulElectionAction = timedAction("election.annul", annulElectionAsk, annulElection, refresh)
export const followElectionAction = timedAction("election.follow", followAsk, followElection, refresh)
