import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { pastedAsParagraphs } from "@/lib/follow-up/minutes/rules/pasted"

test("each row of a pasted table is a paragraph with its cells apart", () => {
  expect(pastedAsParagraphs(readFileSync("tests/fixtures/ledgers/minutes-table.html", "utf8").trim())).toBe(
    '<meta charset="utf-8"><p>事项 ｜ 金额 ｜ 件数</p><p>修路 ｜ 120 ｜ 3</p>',
  )
})

test.each([
  [
    "the paragraphs of Word's cells",
    "<p>如下</p><table>\n<tr>\n<td><p class=a>修<b>路</b></p><p>建桥</p></td>\n<td>1<br>2</td></tr></table><p>完</p>",
    "<p>如下</p><p>修<b>路</b> 建桥 ｜ 1 2</p><p>完</p>",
  ],
  [
    "merged and empty cells",
    '<table><tr><td rowspan="2">甲</td><td colspan=2>乙</td></tr><tr><td></td><td>3</td></tr><tr><td>&nbsp;</td></tr></table>',
    "<p>甲 ｜ 乙 ｜ </p><p> ｜  ｜ 3</p>",
  ],
  ["rows without their table", "<tr><td>1</td><td>2</td></tr>", "<p>1 ｜ 2</p>"],
  [
    "a table in a cell",
    "<table><tr><td>甲</td><td><table><tr><td>1</td><td>2</td></tr></table></td></tr></table>",
    "<p>甲 ｜ 1 2</p>",
  ],
  ["a caption", "<table><caption>表1</caption><tr><th>甲</th></tr></table>", "表1<p>甲</p>"],
  ["line breaks outside a table", "<p>甲<br/>乙</p>", "<p>甲</p><p>乙</p>"],
])("%s", (_, html, paragraphs) => {
  expect(pastedAsParagraphs(html)).toBe(paragraphs)
})
