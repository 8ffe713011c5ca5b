import { expect, it } from "vitest"
import { parseScope } from "@/lib/core/meetings/rules/scope"
import { wordMeanings } from "@/lib/core/meetings/rules/scope-words"
import { categoryIn } from "@/lib/core/people/rules/import/category"

it.each([
  ["老同志", "INVITED"],
  ["离退休老干部", "INVITED"],
  ["离退休同志", "INVITED"],
  ["老领导", "INVITED"],
  ["嘉宾", "INVITED"],
  ["来宾", "INVITED"],
  ["特邀人员", "INVITED"],
  ["列席人员", "OBSERVER"],
  ["旁听公民", "AUDITOR"],
  ["新闻记者", "PRESS"],
  ["会务人员", "STAFF"],
  ["全体代表", "DEPUTY"],
])("%s are the same people in a list and in a schedule", (word, category) => {
  expect(categoryIn(word)).toBe(category)
  expect(wordMeanings(word)).toEqual([{ kind: "CATEGORY", ref: category }])
})

it.each([
  ["全体组成人员", ["DEPUTY"]],
  ["常委会全体组成人员", ["DEPUTY"]],
  ["县人大常委会组成人员", ["DEPUTY"]],
  ["全体委员", ["DEPUTY"]],
  ["全体与会人员", ["DEPUTY", "OBSERVER", "INVITED"]],
  ["全体人员", ["DEPUTY", "OBSERVER", "INVITED", "AUDITOR", "STAFF", "PRESS"]],
  ["县政府组成人员", []],
])("%s as a scope names its categories", (word, categories) => {
  expect(
    parseScope(word, { groups: [], participants: [] })
      .items.filter(({ kind }) => kind !== "TEXT")
      .map(({ ref }) => ref)
      .sort(),
  ).toEqual(categories.sort())
})
