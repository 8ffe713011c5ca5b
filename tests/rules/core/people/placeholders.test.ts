import { expect, it } from "vitest"
import { readGivenName } from "@/lib/core/people/rules/import/given-name"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"

const UNITS = ["城关镇", "城关镇人民政府", "白沙乡", "县财政局"]

// A placeholder is written in square brackets.
it.each([
  ["县财政局", "[县财政局]"],
  ["县财政局负责同志", "[县财政局 负责同志]"],
  ["县审计局 待定", "[县审计局]"],
  ["县审计局（人员待定）", "[县审计局]"],
  ["县教育局2人", "[县教育局] [县教育局]"],
  ["县教育局分管领导两名", "[县教育局 分管领导] [县教育局 分管领导]"],
  ["县财政局、农业局、马山镇负责人", "[县财政局 负责人] [农业局 负责人] [马山镇 负责人]"],
  ["县财政局，县总工会各2人", "[县财政局] [县财政局] [县总工会] [县总工会]"],
  ["1. 县发改委\n2. 县第一人民医院\n3. 石桥镇", "[县发改委] [县第一人民医院] [石桥镇]"],
  ["各乡镇各2人", "[城关镇] [城关镇] [白沙乡] [白沙乡]"],
  ["各街道1人", "[各街道 units]"],
  ["王伟、县财政局负责同志、李强", "王伟 [县财政局 负责同志] 李强"],
  ["王伟\n列席：县审计局 待定", "王伟 [县审计局 OBSERVER]"],
  ["县财政局（联系人：王芳 13800000001）", "[县财政局 王芳 13800000001]"],
  ["Ann Lee\nHarlow Trust, to be confirmed", "Ann Lee [Harlow Trust]"],
  ["Fenwick Auditors - TBA\nTBD, Acme Ltd", "[Fenwick Auditors] [Acme Ltd]"],
  ["Acme Ltd x2", "[Acme Ltd] [Acme Ltd]"],
  ["Harlow Trust (TBC), office@harlow.example", "[Harlow Trust office@harlow.example]"],
  ["县财政局\n王伟\n李强", "王伟 李强"],
  ["县财政局 王伟\n李强，县审计局\n王建科", "王伟 李强 王建科"],
  ["Ann Lee, Harlow Trust\nTom Reyes (TBC)", "Ann Lee Tom Reyes"],
])("reads %j", (text, expected) => {
  const read = readPastedNames(text, undefined, UNITS).names.map(({ name, post, part, doubt, placeholder }) =>
    placeholder
      ? `[${[name, post, part === "OBSERVER" && part, doubt, ...Object.values(placeholder)].filter(Boolean).join(" ")}]`
      : name,
  )
  expect(read.join(" ")).toBe(expected)
})

it.each([
  ["张立，副局长，13800000001", { name: "张立", post: "副局长", phone: "13800000001" }],
  ["县财政局 扎西顿珠", { name: "扎西顿珠", post: "" }],
  ["Tom Reyes, Director, tom@example.org", { name: "Tom Reyes", post: "Director", email: "tom@example.org" }],
])("reads the given name %j", (text, person) => {
  expect(readGivenName(text, "县财政局")).toMatchObject(person)
})

it.each(["张立、李文", "副局长", "张立 1380000000", "张立（请假）"])("refuses %j as a given name", (text) => {
  expect(readGivenName(text, "县财政局")).toBeNull()
})
