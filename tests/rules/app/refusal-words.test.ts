import { NextIntlClientProvider } from "next-intl"
import { createElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { describe, expect, it } from "vitest"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { LOCALES } from "@/lib/kernel/locale"
import type { Refusal } from "@/lib/kernel/outcome"
import { messagesOf, wordsFor } from "@/lib/platform/messages"
import { FINDING_KINDS } from "@/lib/schedule/conflicts/schema"

const Said = ({ refusal }: { refusal: Refusal }) => useRefusalWords()(refusal)

describe.each(LOCALES)("a rule that refuses saving, in %s", (locale) => {
  it.each(FINDING_KINDS)("%s is named like its findings", (kind) => {
    const refusal = {
      code: "rule_refuses_saving",
      kind,
      a: "甲",
      b: "",
      against: "none",
      minutes: 5,
      count: 0,
      more: 0,
    }
    const children = createElement(Said, { refusal })
    const around = { locale, messages: messagesOf(locale), timeZone: "Asia/Shanghai", children }
    const html = renderToStaticMarkup(createElement(NextIntlClientProvider, around))
    expect(html).toContain(wordsFor(locale, "findings")(`titles.${kind}`))
    expect(html).toContain("5")
  })
})
