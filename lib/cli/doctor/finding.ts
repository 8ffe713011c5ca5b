import { reasonOf } from "@/lib/platform/log"
import { englishDetail } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"

/** One line of the doctor. Only `false` changes the exit code. */
export type Finding = { readonly ok: boolean | "note" | "warning"; readonly zh: string; readonly en: string }

/** An error as text for the operator, in both languages. */
export const failure = (error: unknown, zh: string, en: string): Finding =>
  error instanceof LauncherError
    ? { ok: false, zh: error.zh, en: error.en }
    : { ok: false, zh: `${zh}：${reasonOf(error)}`, en: en + englishDetail(`: ${reasonOf(error)}`) }

export const fine = (zh: string, en: string): Finding => ({ ok: true, zh, en })
export const bad = (zh: string, en: string): Finding => ({ ok: false, zh, en })
export const note = (zh: string, en: string): Finding => ({ ok: "note", zh, en })
export const warning = (zh: string, en: string): Finding => ({ ok: "warning", zh, en })
