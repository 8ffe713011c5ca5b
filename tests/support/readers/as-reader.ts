import { afterAll, vi } from "vitest"

// Import this before any page. Files share their modules, so what is replaced here must be loaded anew, before and after:
// the test file begins with `vi.hoisted(() => vi.resetModules())`.
afterAll(() => {
  vi.restoreAllMocks()
  vi.resetModules()
})

// The words are not what is tried here, but the values in them are.
const say = vi.hoisted(() => {
  const fill = (key: string, values?: object): string => [key, ...Object.values(values ?? {})].join(" ")
  return Object.assign(fill, { has: () => true, rich: fill, raw: fill })
})
vi.mock("next-intl/server", () => ({
  getTranslations: async () => say,
  getLocale: async () => "zh-CN",
  getMessages: async () => ({}),
  getRequestConfig: (config: unknown) => config,
}))
vi.mock("next-intl", async (original) => ({
  ...(await original<object>()),
  useTranslations: () => say,
  useLocale: () => "zh-CN",
  NextIntlClientProvider: "div",
}))
