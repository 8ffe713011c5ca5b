"use server"

import { refresh } from "next/cache"
import {
  addEntriesAsk,
  answerCorrectionAsk,
  changeEntryAsk,
  deleteEntryAsk,
  oneEntryAsk,
  oneLineAsk,
  pointsAsk,
  returnEntryAsk,
  strikeLineAsk,
} from "@/lib/deputies/deputy-record/schema/asks"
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

export const addRecordEntriesAction = timedAction("record.create", addEntriesAsk, addEntries, refresh)
export const changeRecordEntryAction = timedAction("record.update", changeEntryAsk, changeEntry, refresh)
export const confirmRecordEntryAction = timedAction("record.confirm", oneEntryAsk, confirmEntry, refresh)
export const returnRecordEntryAction = timedAction("record.return", returnEntryAsk, returnEntry, refresh)
export const deleteRecordEntryAction = timedAction("record.delete", deleteEntryAsk, deleteEntry, refresh)
export const strikeRecordLineAction = timedAction("record.strike", strikeLineAsk, strikeLine, refresh)
export const restoreRecordLineAction = timedAction("record.restore", oneLineAsk, restoreLine, refresh)
export const answerCorrectionAction = timedAction("record.answer", answerCorrectionAsk, answerCorrection, refresh)
export const saveRecordPointsAction = timedAction("record.points", pointsAsk, savePoints, refresh)
