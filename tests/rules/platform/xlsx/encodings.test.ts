import { afterEach, expect, test, vi } from "vitest"
import { isProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { DEFAULT_PROFILE, setOfficeProfile } from "@/lib/kernel/office-profile"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { readTables } from "@/lib/platform/xlsx"
import { encode } from "@/tests/support/encode"

async function tableOf(bytes: Uint8Array): Promise<Table | undefined> {
  const tables = await readTables({ name: "list.csv", bytes })
  return tables.ok ? tables.value[0] : undefined
}

afterEach(() => {
  setOfficeProfile(DEFAULT_PROFILE)
  vi.restoreAllMocks()
})

test.each([
  ["CN", "gb18030", "薛超洋"],
  ["CN", "gb18030", "单犇英"],
  ["CN", "windows-1252", "Guðrún Núñez"],
  ["GB", "gb18030", "王伟"],
  ["CN", "utf-16le", "王伟"],
  ["CN", "utf-16be", "王伟"],
  ["TW", "big5", "陳家豪"],
  ["JP", "shift_jis", "鈴木翔太"],
  ["KR", "euc-kr", "김민준"],
  ["UA", "windows-1251", "Ольга Шевчук"],
  ["CZ", "windows-1250", "Jiří Dvořák"],
  ["GR", "windows-1253", "Μαρία Παπαδοπούλου"],
  ["TR", "windows-1254", "Ayşe Yılmaz"],
  ["IL", "windows-1255", "דוד כהן"],
  ["EG", "windows-1256", "محمد علي"],
  ["LV", "windows-1257", "Jānis Bērziņš"],
])("an office in %s reads %s where %s is the only name among ASCII text", async (country, encoding, name) => {
  setOfficeProfile({ ...DEFAULT_PROFILE, country })
  const table = await tableOf(encode(`BMW guests,Email\r\n${name},somebody.else@example.org\r\n`, encoding))
  expect([table?.rows[1]?.[0], table?.decoding?.encoding]).toEqual([name, encoding])
})

test.each(["utf-8", "utf-16le", "utf-16be"])(
  "%s with a byte order mark needs no second character",
  async (encoding) => {
    expect((await tableOf(encode("\ufeff类", encoding)))?.rows).toEqual([["类"]])
  },
)

test("one damaged character does not make UTF-8 another encoding", async () => {
  const bytes = Buffer.concat([Buffer.from("第一会议室"), Buffer.from([0xe4, 0xbc]), Buffer.from("\n第二会议室")])
  expect(await tableOf(bytes)).toMatchObject({
    rows: [["第一会议室\ufffd"], ["第二会议室"]],
    notes: [{ code: "damaged_text", data: { count: 1 } }],
  })
})

test("the detector is loaded neither for UTF-8 nor to tell a file's format", async () => {
  const loading = vi.spyOn(process, "getBuiltinModule")
  const legacy = encode("王伟", "gb18030")
  await tableOf(Buffer.from("王伟"))
  isProgramme({ name: "list.csv", bytes: legacy })
  expect(loading).not.toHaveBeenCalledWith("node:module")
  await tableOf(legacy)
  expect(loading).toHaveBeenCalledWith("node:module")
})

test("a list in GB18030 that is also valid UTF-8 offers its own encoding, and a list that can only be UTF-8 offers none", async () => {
  const { decoding } = await tableOf(encode("Name\r\n郑伟\r\n", "gb18030"))
  expect(decoding.samples).toContainEqual({ encoding: "gb18030", text: "郑伟" })
  for (const name of ["郑伟", "José", "Ann"]) expect((await tableOf(Buffer.from(name))).decoding).toBeUndefined()
})
