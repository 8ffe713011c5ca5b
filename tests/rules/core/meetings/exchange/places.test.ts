import { expect, test } from "vitest"
import { roomsAlike } from "@/lib/core/meetings/rules/import/find-room"
import { isOnline, roomsIn } from "@/lib/core/meetings/rules/places"

test.each<[string, string[]]>([
  ["第一会议室", ["第一会议室"]],
  ["第一会议室; 第二会议室", ["第一会议室", "第二会议室"]],
  ["第一会议室；第二会议室；第一会议室", ["第一会议室", "第二会议室"]],
  ["第一会议室 第二会议室", ["第一会议室", "第二会议室"]],
  ["第一会议室和第二会议室", ["第一会议室", "第二会议室"]],
  ["大礼堂，第一会议室", ["大礼堂", "第一会议室"]],
  ["第一、第二会议室", ["第一会议室", "第二会议室"]],
  ["一、二号会议室", ["一号会议室", "二号会议室"]],
  ["A、B会议室", ["A会议室", "B会议室"]],
  ["办公楼301、302会议室", ["办公楼301会议室", "办公楼302会议室"]],
  ["会议室301/302", ["会议室301", "会议室302"]],
  ["云溪宾馆·第一会议室、第二会议室", ["云溪宾馆·第一会议室", "云溪宾馆·第二会议室"]],
  ["主会场：第一会议室；分会场：第二会议室", ["第一会议室", "第二会议室"]],
  ["地点：第一会议室", ["第一会议室"]],
  ["Conf Room A; Conf Room B", ["Conf Room A", "Conf Room B"]],
  ["Room 101, 102", ["Room 101", "Room 102"]],
  ["A301/A302", ["A301", "A302"]],
  ["第一会议室（改至第二会议室）", ["第二会议室"]],
])("%s names its rooms", (place, rooms) => {
  expect(roomsIn(place)).toEqual(rooms)
})

test.each([
  "云溪宾馆，第一会议室",
  "府右街1号，第一会议室",
  "3号楼、第一会议室",
  "人民会堂，大礼堂",
  "Room 101, Building 3",
  "三楼会议室（可容纳50人）",
  "第一会议室 3",
  "人民会堂·大礼堂 一楼 中山路1号",
  "视频会议室",
  "电视电话会议室",
  "Zoomlion 大厦",
  "党校",
])("%s is one place", (place) => {
  expect(roomsIn(place)).toEqual([place])
})

test.each([
  "Microsoft Teams 会议",
  "microsoft teams meeting",
  "腾讯会议",
  "腾讯会议：123-456-789",
  "钉钉视频会议",
  "https://meeting.tencent.com/dm/abc",
  "Ｚｏｏｍ",
  "线上",
  "视频会议",
  "",
])("%j is no room", (place) => {
  expect(roomsIn(place)).toEqual([])
  expect(isOnline(place)).toBe(place !== "")
})

test.each<[string]>([
  ["第一会议室（腾讯会议：123 456）"],
  ["第一会议室 + 腾讯会议"],
  ["Microsoft Teams 会议; 第一会议室"],
  ["第一会议室，线上"],
])("%s: the online part is dropped", (place) => {
  expect(roomsIn(place)).toEqual(["第一会议室"])
})

test.each([
  [
    ["第一会议室", "1号会议室", "一会议室", "第二会议室"],
    ["第一会议室", "1号会议室", "一会议室"],
  ],
  [
    ["第一会议室", "第一会议室（二楼）"],
    ["第一会议室", "第一会议室（二楼）"],
  ],
  [
    ["第一会议室", "第一会议室，三楼"],
    ["第一会议室", "第一会议室，三楼"],
  ],
  [["302（一号楼）", "302（二号楼）", "301"], []],
  [["八一厅", "一厅", "大礼堂"], []],
  [["第一会议室", "第１会议室", "第二会议室"], []],
])("of %j these may be one room: %j", (names, alike) => expect(roomsAlike(names)).toEqual(alike))
