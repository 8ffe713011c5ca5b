import { NextIntlClientProvider } from "next-intl"
import { createElement, type ReactElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { messagesOf } from "@/lib/platform/messages"

/** What a component shows at first, in Chinese. */
export function htmlIn(children: ReactElement): string {
  const around = { locale: "zh-CN", messages: messagesOf("zh-CN"), timeZone: "Asia/Shanghai", children } as const
  return renderToStaticMarkup(createElement(NextIntlClientProvider, around))
}
