"use server"

import { refresh } from "next/cache"
import {
  addEntriesInput,
  answerCorrectionInput,
  changeEntryInput,
  deleteEntryInput,
  oneEntryInput,
  oneLineInput,
  pointsInput,
  returnEntryInput,
  strikeLineInput,
} from "@/lib/deputies/deputy-record/schema/inputs"
import { answerCorrection, restoreLine, strikeLine } from "@/lib/deputies/deputy-record/store/corrections"
import {
  addEntries,
  changeEntry,
  confirmEntry,
  deleteEntry,
  returnEntry,
} from "@/lib/deputies/deputy-record/store/entries"
import { savePoints } from "@/lib/deputies/deputy-record/store/points"
import { timedAction } from "@/lib/platform/action"

export const addRecordEntriesAction = timedAction("record.create", addEntriesInput, addEntries, refresh)
export const changeRecordEntryAction = timedAction("record.update", changeEntryInput, changeEntry, refresh)
export const confirmRecordEntryAction = timedAction("record.confirm", oneEntryInput, confirmEntry, refresh)
export const returnRecordEntryAction = timedAction("record.return", returnEntryInput, returnEntry, refresh)
export const deleteRecordEntryAction = timedAction("record.delete", deleteEntryInput, deleteEntry, refresh)
export const strikeRecordLineAction = timedAction("record.strike", strikeLineInput, strikeLine, refresh)
export const restoreRecordLineAction = timedAction("record.restore", oneLineInput, restoreLine, refresh)
export const answerCorrectionAction = timedAction("record.answer", answerCorrectionInput, answerCorrection, refresh)
export const saveRecordPointsAction = timedAction("record.points", pointsInput, savePoints, refresh)
