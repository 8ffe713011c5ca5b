import { RECORD } from "./deputy-record-world"
import type { Trial } from "./inputs"

const { bodyId, personId, entryId, correctionId } = RECORD
const fields = { kind: "voters", day: "2025-04-01", title: "走访选民", note: "" }
const entry = { entryId, revision: 0 }
const line = { personId, lineKey: "inspection:1" }

export const deputyRecordInputs: Record<string, Trial> = {
  addRecordEntriesAction: { input: { bodyId, personIds: [personId], ...fields } },
  changeRecordEntryAction: { input: { ...entry, ...fields } },
  confirmRecordEntryAction: { input: entry },
  returnRecordEntryAction: { input: { ...entry, reason: "日期有误" } },
  deleteRecordEntryAction: { input: entry },
  strikeRecordLineAction: { input: { ...line, reason: "未参加" } },
  restoreRecordLineAction: { input: line },
  answerCorrectionAction: { input: { correctionId, state: "corrected", answer: "已补记" } },
  saveRecordPointsAction: { input: { bodyId, fromYear: 2025, points: { training: { each: 2 } } } },
}
