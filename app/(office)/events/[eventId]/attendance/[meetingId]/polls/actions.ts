"use server"

import { refresh } from "next/cache"
import { annulElectionAsk, boxAsk, issueAsk, oneElection, returnAsk } from "@/lib/day/votes/schema/election"
import { followProjectsAsk, pollSheetAsk, savePollAsk } from "@/lib/deputies/polls/schema/asks"
import {
  announcePoll,
  issuePollBallots,
  recountPollBox,
  returnPollBallots,
  typePollSheet,
} from "@/lib/deputies/polls/store/count"
import { annulPoll, approvePoll, deletePoll, followPoll, savePoll } from "@/lib/deputies/polls/store/poll"
import { followProjects } from "@/lib/deputies/polls/store/projects"
import { timedAction } from "@/lib/platform/action"

export const savePollAction = timedAction("poll.save", savePollAsk, savePoll, refresh)
export const approvePollAction = timedAction("poll.approve", oneElection, approvePoll, refresh)
export const deletePollAction = timedAction("poll.delete", oneElection, deletePoll, refresh)
export const issuePollBallotsAction = timedAction("poll.issue", issueAsk, issuePollBallots, refresh)
export const returnPollBallotsAction = timedAction("poll.return", returnAsk, returnPollBallots, refresh)
export const typePollSheetAction = timedAction("poll.type", pollSheetAsk, typePollSheet, refresh)
export const recountPollBoxAction = timedAction("poll.recount", boxAsk, recountPollBox, refresh)
export const announcePollAction = timedAction("poll.announce", oneElection, announcePoll, refresh)
export const annulPollAction = timedAction("poll.annul", annulElectionAsk, annulPoll, refresh)
export const followPollAction = timedAction("poll.follow", oneElection, followPoll, refresh)
export const followProjectsAction = timedAction("poll.hand_over", followProjectsAsk, followProjects, refresh)
