import { expect, test } from "vitest"
import { proposeProfile } from "@/lib/core/office/rules/propose-profile"
import { requestLocale } from "@/lib/platform/locale-cookie"
import { LONDON, pretendProfile } from "@/tests/support/office-profile"

test.each([
  ["en", "en-US", "Europe/London", ["GB", "GG"], "GB Europe/London other"],
  ["en", "nl-NL", "Europe/Brussels", ["BE", "LU", "NL"], "NL Europe/Brussels other"],
  ["en", "en-AU", "UTC", [], "AU UTC other"],
  ["en", "en", "Asia/Shanghai", ["CN"], "CN Asia/Shanghai other"],
  ["zh-CN", "zh-CN", "Asia/Urumqi", ["CN"], "CN Asia/Urumqi congress"],
  ["zh-CN", "zh", "UTC", [], "CN Asia/Shanghai congress"],
  ["zh-CN", "zh-CN", "Asia/Singapore", ["SG"], "SG Asia/Singapore other"],
])("a page in %s, in a browser in %s and %s %j, proposes %s", (language, tag, zone, countries, expected) => {
  expect(Object.values(proposeProfile(language, { tag, zone, countries })).join(" ")).toBe(`${language} ${expected}`)
})

const page = (languages) => ({ accept: "text/html", "accept-language": languages })

test.each([
  ["a choice", { ...page("zh-CN"), cookie: "a=b; huiwu-locale=en" }, "en", "en"],
  ["an English browser", page("fr,en-GB;q=0.8,zh;q=0.5"), "en", "en"],
  ["a Chinese browser", page("zh-TW"), "zh-CN", "zh-CN"],
  ["a page's script", { referer: "http://localhost/", "accept-language": "en" }, "en", "en"],
  ["a French browser", page("fr"), "zh-CN", "en"],
  ["a program", { accept: "*/*", "accept-language": "en" }, "zh-CN", "en"],
])("the language for %s, in a Chinese and in an English office", (_, headers, inChinese, inEnglish) => {
  expect(requestLocale(new Headers(headers))).toBe(inChinese)
  pretendProfile(LONDON)
  expect(requestLocale(new Headers(headers))).toBe(inEnglish)
})
