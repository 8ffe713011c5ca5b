import { expect, test } from "vitest"
import { columnsOf } from "@/lib/kernel/tables/table"
import { ON_CHANGE } from "@/lib/workflows/nouns/answers/on-change"
import { NOUNS } from "@/lib/workflows/nouns/list"

// tests/store/workflows/nouns/tables.test.ts makes sure that the declarations name every reference that the database has.
test("a table that refers to a person or a meeting has a noun that answers a change, or says why it need not", () => {
  const silent = NOUNS.filter(({ name }) => !ON_CHANGE[name]).flatMap(({ name: noun, tables = {} }) =>
    Object.entries(tables)
      .filter(([, table]) => !table.ignoresChange)
      .filter(([, table]) =>
        columnsOf(table).some(({ refers = "" }) => /^(Person|Participation|Meeting)$/.test(refers)),
      )
      .map(([name]) => `${name}: write lib/${noun}/store/on-change.ts, or ignoresChange in the options of the table`),
  )
  expect(silent).toEqual([])
})
