"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { withReplyGists } from "@/lib/deputies/replies/queries/gists"
import { similarLines, unitProposals } from "@/lib/deputies/suggestions/queries/similar"
import {
  deskItemAsk,
  deskSettingsAsk,
  handOverAsk,
  intakeAsk,
  itemsAsk,
  likeTextAsk,
  mergeAsk,
  numberAsk,
  oneIntakeAsk,
  openAsk,
  planAsk,
  planEachAsk,
  proposalAsk,
  reasonAsk,
  subjectAsk,
} from "@/lib/deputies/suggestions/schema/asks"
import {
  acceptItems,
  checkAgain,
  classItems,
  mergeItems,
  motionsToSuggestions,
  openItems,
  proposeForMotions,
  renumberItem,
  restoreMotions,
  sendBackItems,
  unmergeItems,
  withdrawItems,
} from "@/lib/deputies/suggestions/store/check"
import { handOver, planEachUnit, planUnits, takeBackHandOver } from "@/lib/deputies/suggestions/store/hand-over"
import { deleteIntake, saveDeskSettings, saveIntake } from "@/lib/deputies/suggestions/store/intakes"
import { deleteItems, readItemFile, saveAtDesk } from "@/lib/deputies/suggestions/store/staff-entry"
import { accept } from "@/lib/kernel/outcome"
import { formAction, timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

export const saveIntakeAction = timedAction("suggestions.intake", intakeAsk, saveIntake, refresh)
export const deleteIntakeAction = timedAction("suggestions.intake_delete", oneIntakeAsk, deleteIntake, refresh)
export const saveSuggestionSettingsAction = timedAction(
  "suggestions.settings",
  deskSettingsAsk,
  saveDeskSettings,
  refresh,
)

const readFile = runAside("lib/deputies/suggestions/store/staff-entry", { readItemFile })

export const readSuggestionFileAction = formAction(
  "suggestions.read_file",
  z.object({ file: z.instanceof(File) }),
  async (actor, { file }) =>
    readFile(actor, { name: file.name.slice(0, 200), bytes: new Uint8Array(await file.arrayBuffer()) }),
)
export const findSimilarSuggestionsAction = formAction("suggestions.similar", likeTextAsk, async (actor, ask) => {
  const locale = await currentLocale()
  const lines = await similarLines(actor, ask, { t: wordsFor(locale, "suggestions"), locale })
  return lines.ok ? accept(await withReplyGists(lines.value, locale)) : lines
})
export const saveSuggestionAction = timedAction("suggestions.save", deskItemAsk, saveAtDesk)
export const deleteSuggestionsAction = timedAction("suggestions.delete", itemsAsk, deleteItems)

export const acceptSuggestionsAction = timedAction("suggestions.accept", subjectAsk, acceptItems, refresh)
export const sendBackSuggestionsAction = timedAction("suggestions.send_back", reasonAsk, sendBackItems, refresh)
export const withdrawSuggestionsAction = timedAction("suggestions.withdraw", reasonAsk, withdrawItems, refresh)
export const checkSuggestionsAgainAction = timedAction("suggestions.check_again", itemsAsk, checkAgain, refresh)
export const motionsToSuggestionsAction = timedAction("suggestions.turn", reasonAsk, motionsToSuggestions, refresh)
export const restoreMotionsAction = timedAction("suggestions.restore_motion", itemsAsk, restoreMotions, refresh)
export const proposeForMotionsAction = timedAction("suggestions.propose", proposalAsk, proposeForMotions, refresh)
export const classSuggestionsAction = timedAction("suggestions.class", subjectAsk, classItems, refresh)
export const openSuggestionsAction = timedAction("suggestions.open", openAsk, openItems, refresh)
export const renumberSuggestionAction = timedAction("suggestions.number", numberAsk, renumberItem, refresh)
export const mergeSuggestionsAction = timedAction("suggestions.merge", mergeAsk, mergeItems, refresh)
export const unmergeSuggestionsAction = timedAction("suggestions.unmerge", itemsAsk, unmergeItems, refresh)

export const proposeUnitsAction = formAction("suggestions.propose_units", itemsAsk, unitProposals)
export const planUnitsAction = timedAction("suggestions.plan", planAsk, planUnits, refresh)
export const planEachUnitAction = timedAction("suggestions.plan_each", planEachAsk, planEachUnit, refresh)
export const handOverSuggestionsAction = timedAction("suggestions.hand_over", handOverAsk, handOver, refresh)
export const takeBackHandOverAction = timedAction("suggestions.hand_over_undo", reasonAsk, takeBackHandOver, refresh)
