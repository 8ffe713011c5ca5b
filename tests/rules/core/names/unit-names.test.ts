import { expect, it } from "vitest"
import { matchUnit, resolveUnit } from "@/lib/core/names/rules/unit-names"

it.each([
  ["县应急局", "县应急管理局", "taken"],
  ["住建局", "清溪县住房和城乡建设局", "taken"],
  ["县发改委", "县发展和改革委员会", "taken"],
  ["县政府办", "县政府办公室", "taken"],
  ["财政局", "县财政局、市财政局", "asked"],
  ["市财政局", "财政局", "asked"],
  ["市监局", "县市场监管局", "asked"],
  ["县医院", "县中医院", "asked"],
  ["青山镇", "青龙山镇", "asked"],
  ["县公安局", "县公安局城关分局", "asked"],
  ["县政府办", "县政府外事办", "asked"],
  ["县应急管理局", "县应急局", "asked"],
  ["县财政局", "市财政局", "new"],
  ["县农业局", "县农业发展银行", "new"],
  ["第一中学", "第十一中学", "new"],
  ["Acme Ltd", "Acme Holdings Ltd", "new"],
])("%s beside %s is %s", (typed, directory, outcome) => {
  const units = directory.split("、")
  expect(resolveUnit(typed, units)).toBe(outcome === "taken" ? directory : typed)
  expect(matchUnit(typed, units).possible).toEqual(outcome === "new" ? [] : units)
})
