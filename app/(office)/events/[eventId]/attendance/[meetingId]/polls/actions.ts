"use server"

import { refresh } from "next/cache"
import { annulElectionInput, boxInput, issueInput, oneElection, returnInput } from "@/lib/day/votes/schema/election"
import { followProjectsInput, pollSheetInput, savePollInput } from "@/lib/deputies/polls/schema/inputs"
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

export const savePollAction = timedAction("poll.save", savePollInput, savePoll, refresh)
export const approvePollAction = timedAction("poll.approve", oneElection, approvePoll, refresh)
export const deletePollAction = timedAction("poll.delete", oneElection, deletePoll, refresh)
export const issuePollBallotsAction = timedAction("poll.issue", issueInput, issuePollBallots, refresh)
export const returnPollBallotsAction = timedAction("poll.return", returnInput, returnPollBallots, refresh)
export const typePollSheetAction = timedAction("poll.type", pollSheetInput, typePollSheet, refresh)
export const recountPollBoxAction = timedAction("poll.recount", boxInput, recountPollBox, refresh)
export const announcePollAction = timedAction("poll.announce", oneElection, announcePoll, refresh)
export const annulPollAction = timedAction("poll.annul", annulElectionInput, annulPoll, refresh)
export const followPollAction = timedAction("poll.follow", oneElection, followPoll, refresh)
export const followProjectsAction = timedAction("poll.hand_over", followProjectsInput, followProjects, refresh)
