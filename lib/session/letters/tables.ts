import {
  account,
  binary,
  code,
  frozen,
  id,
  inEvent,
  label,
  moment,
  named,
  of,
  perhaps,
  prose,
  texts,
} from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"
import { paperWithout } from "./rules/erased"
import { letterContent } from "./schema"
import { anyPaper } from "./schema/paper"

export const letterTables = {
  Letter: recordTable(
    {
      ...inEvent,
      content: prose(letterContent),
      authorIds: code(texts),
      number: label(),
      signedBy: account(),
      signedAt: moment,
      paper: { ...prose(frozen(anyPaper).nullable()), erase: paperWithout },
      noticeId: perhaps("Notice"),
    },
    { unique: [["noticeId"]], internal: "revision" },
  ),
  LetterFile: recordTable({ id, letterId: of("Letter"), name: prose(named), bytes: code(binary) }),
  LetterSeries: localTable({ name: label() }, { belongsTo: "office", key: ["name"], internal: "last" }),
}
