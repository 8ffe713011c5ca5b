import type { Translator } from "next-intl"
import { messageOfData } from "@/lib/kernel/sentence"

/** A key of a message cannot hold a dot. */
export const kindWords = (t: Translator<"webhooks">, kind: string): string =>
  messageOfData(t, `kinds.${kind.replace(".", "_")}`)
