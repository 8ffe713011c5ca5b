import { wordedMail } from "@/lib/core/notices/rules/compose"

/** The words of a mail in the outbox that says nothing but `body`. */
export const plainMail = (subject: string, body: string): ReturnType<typeof wordedMail> =>
  wordedMail(subject, { locale: "zh-CN", title: subject, body })
