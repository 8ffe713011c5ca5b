import { expect, it } from "vitest"
import {
  type Candidate,
  candidatesNamed,
  findCandidates,
  isFirstMeant,
  isNearName,
  onlyNamed,
} from "@/lib/core/names/rules/candidates"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"
import { searchableNames, searchableUnit } from "@/lib/core/people/queries/search-keys"

const ALL: Candidate[] = [
  { name: "王伟明", unit: "县医院", post: "院长" },
  { name: "王伟（城关）" },
  { name: "王伟（东山）" },
  { name: "欧阳志远", unit: "县人大" },
  { name: "欧阳志方" },
  { name: "李秀兰（北塘）" },
].map((person) => ({ ...person, id: person.name, searchKey: searchKeyOf(person.name) }))

it.each([
  ["李秀兰", "李秀蓝", true],
  ["李秀兰", "季秀兰", true],
  ["李秀兰", "李兰", true],
  ["李兰", "李秀兰", true],
  ["县交通局", "县交通总局", true],
  ["𠮷田明", "吉田明", true],
  ["李秀兰", "李秀兰", false],
  ["李秀兰", "李兰秀", false],
  ["王伟", "王薇", false],
  ["县交通局", "县交通运输局", false],
  ["李秀兰", "", false],
])("%s is near %s: %s", (name, typed, isNear) => {
  expect(isNearName(name, typed)).toBe(isNear)
})

it.each([
  ["whole names first", "王伟", ["王伟（城关）", "王伟（东山）", "王伟明"], false],
  ["one namesake by the bracket first", "王伟（东山）", ["王伟（东山）", "王伟明", "王伟（城关）"], true],
  ["by initials", "oyzy", ["欧阳志远"], true],
  ["by pinyin", "ouyangzhi", ["欧阳志远", "欧阳志方"], true],
  ["by unit", "医院", ["王伟明"], true],
  ["by post", "院长", ["王伟明"], true],
  ["no near name beside a whole one", "欧阳志远", ["欧阳志远"], true],
  ["near names", "欧阳志元", ["near 欧阳志远", "near 欧阳志方"], false],
  ["a near name without its bracket", "李秀蓝", ["near 李秀兰（北塘）"], false],
  ["nobody", "赵六", [], false],
])("finds %s, and says whether Enter takes the first", (_, query, names, isMeant) => {
  const found = findCandidates(ALL, query)
  expect(found.map(({ name, near }) => (near ? `near ${name}` : name))).toEqual(names)
  expect(isFirstMeant(found)).toBe(isMeant)
})

it("finds all for an empty query, in their order", () => {
  expect(findCandidates(ALL, "")).toEqual(ALL)
})

it("makes one candidate of each name, and none of an empty one", () => {
  expect(candidatesNamed(["县医院", "", undefined, "县医院"])).toEqual([{ id: "县医院", name: "县医院" }])
})

it("whole initials come before longer ones, and a unit is found without the word for its level", () => {
  const found = (query) =>
    findCandidates([...searchableNames(["吴文博", "王伟"]), searchableUnit("县水利局")], query).map(({ name }) => name)
  expect(found("ww")).toEqual(["王伟", "吴文博"])
  for (const query of ["slj", "shuiliju", "xslj"]) expect(found(query)).toEqual(["县水利局"])
})

it.each([
  ["住建局", "县住房和城乡建设局"],
  ["县卫健局", "县卫生健康局"],
  ["人社局", "县人力资源和社会保障局"],
  ["交通局", "县交通运输局"],
  ["发改委", "县发展和改革委员会"],
  ["市住建局", undefined],
  ["第一中学", undefined],
])("the short name %s offers %s first", (query, name) => {
  const units = [
    "县交警局",
    "县住房和城乡建设局",
    "县卫生健康局",
    "县人力资源和社会保障局",
    "县交通运输局",
    "县发展和改革委员会",
    "县第十一高级中学",
  ]
  expect(
    findCandidates(
      units.map((unit) => searchableUnit(unit)),
      query,
    )[0]?.name,
  ).toBe(name)
})

it("takes a typed name without a choice only when it is the whole name of exactly one", () => {
  const units = [...candidatesNamed(["龙潭镇人大", "龙潭镇", "城关镇"]), { id: "other", name: "城关镇" }]
  const taken = ["龙潭镇", "龙潭", "城关镇", ""].map((typed) => onlyNamed(units, typed)?.name)
  expect(taken).toEqual(["龙潭镇", undefined, undefined, undefined])
})
