import { z } from "zod"
import { code, flag, inEvent, prose } from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"
import { lessonFields, lessonName } from "./schema"

const fields = lessonFields.shape

export const lessonTables = {
  Lesson: recordTable(
    {
      ...inEvent,
      source: code(lessonName.shape.source),
      key: code(lessonName.shape.key),
      kept: flag,
      text: prose(fields.text),
      cause: prose(z.string().max(1000).default("")),
      area: code(fields.area),
      form: code(fields.form),
      leadDays: code(fields.leadDays),
    },
    { unique: [["eventId", "source", "key"]], internal: "taskId keptAt" },
  ),
}
