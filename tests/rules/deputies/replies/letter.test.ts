import { expect, test } from "vitest"
import { replyLetter } from "@/lib/deputies/replies/templates/letter"
import { wordsFor } from "@/lib/platform/messages"

test.each([
  ["青溪县人大常委会办公室", "县交通运输局", "青溪县交通运输局"],
  ["青溪县人大常委会办公室", "青溪县水利局", "青溪县水利局"],
  ["青溪县人大常委会办公室", "市交通运输局", "市交通运输局"],
  ["江州市人大常委会办公室", "市场监督管理局", "市场监督管理局"],
  ["江州市人大常委会办公室", "市政府办公室", "江州市政府办公室"],
  ["", "县交通运输局", "县交通运输局"],
])("in a reply to %s, %s signs as %s", (office, unitName, issuer) => {
  const item = { kind: "suggestion", number: "1", title: "修路", intakeTitle: "", signers: [{ name: "田大山" }] }
  const reply = { round: 1, unitName, text: "已修复。", signedBy: "邓永刚", answeredOn: "2026-12-30", promise: null }
  const words = { t: wordsFor("zh-CN", "replies"), locale: "zh-CN" }
  expect(replyLetter({ item }, reply, office, words).issuer).toBe(issuer)
})

test.each([
  ["2028年6月底前完成硬化", "2028-06-30", false],
  ["2028年6月30日前完成硬化", "2028-06-30", false],
  ["2028年底前完成硬化", "2028-12-31", false],
  ["9月底前完成硬化", "2027-09-30", false],
  ["6月底前完成硬化", "2028-06-30", true],
  ["2027年6月底前开工", "2028-06-30", true],
  ["2028年6月10日前开工", "2028-06-30", true],
  ["完成硬化", "2028-06-30", true],
])("to the promise %s, the letter adds the day %s: %s", (text, promisedBy, isAdded) => {
  const item = { kind: "suggestion", number: "1", title: "修路", intakeTitle: "", signers: [{ name: "田大山" }] }
  const words = { t: wordsFor("zh-CN", "replies"), locale: "zh-CN" }
  for (const typed of ["已列入计划。", `我局将${text}。`]) {
    const reply = { round: 1, unitName: "交通局", text: typed, answeredOn: "2027-03-15", promise: { text, promisedBy } }
    const body = JSON.stringify(replyLetter({ item }, reply, "", words).body)
    expect(body).toContain(text)
    expect(/于\d+年\d+月\d+日前完成/.test(body)).toBe(isAdded)
  }
})
