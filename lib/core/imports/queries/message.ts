import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import type { Message } from "../rules/wording"

/** The messages of a preview outside the browser, by their whole keys. */
export const messagesIn =
  (locale: Locale): Message =>
  (key, values = {}) => {
    const [namespace, ...path] = key.split(".")
    return messageOfData(wordsFor(locale, namespace as "importer"), path.join("."), values)
  }
