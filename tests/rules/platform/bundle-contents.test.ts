import { readdirSync } from "node:fs"
import { expect, test } from "vitest"
import { filesBelow } from "@/lib/cli/bundle/contents"
import { printFontFiles } from "@/lib/platform/fonts"
import { productRoot } from "@/lib/platform/root"

test("a bundle has every recipe of deploy/, and no package's read-me", () => {
  expect(filesBelow(".", "deploy", new Set())).toEqual(readdirSync("deploy").map((name) => `deploy/${name}`))
  expect(readdirSync("node_modules/tinypool")).toContain("README.md")
  expect(filesBelow(".", "node_modules/tinypool", new Set())).not.toContain("node_modules/tinypool/README.md")
})

test("a bundle has a font's licence and the weights that are printed, and no sample pictures", () => {
  const folder = "node_modules/@expo-google-fonts/noto-sans-kr"
  const files = filesBelow(productRoot(), folder, new Set(printFontFiles()))
  expect(files.filter((file) => /LICENSE_FONT|\.ttf|\.png/.test(file))).toEqual([
    `${folder}/400Regular/NotoSansKR_400Regular.ttf`,
    `${folder}/700Bold/NotoSansKR_700Bold.ttf`,
    `${folder}/LICENSE_FONT`,
  ])
})

test("a bundle has the operating pages in both languages", () => {
  expect(filesBelow(".", "docs/operating", new Set())).toEqual(
    expect.arrayContaining(["docs/operating/upgrading.md", "docs/operating/zh-CN/upgrading.md"]),
  )
})
