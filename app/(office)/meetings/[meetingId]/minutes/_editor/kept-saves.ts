import { z } from "zod"
import { newNonce } from "@/components/ui/live/nonce"
import { type TextSave, textSave } from "@/lib/follow-up/minutes/schema/text"

/** Where typing waits until the server has it. */
export type KeptSaves = {
  /** What earlier pages of this user have left. It is this page's from then on. */
  take(): TextSave[]
  /** False when the browser refuses its storage. */
  keep(saves: readonly TextSave[]): boolean
}

/** Each tab writes under a key of its own in the browser's storage, so that two tabs never overwrite each other. */
export function keptSaves(userId: string, minutesId: string): KeptSaves {
  const prefix = `huiwu-minutes:${userId}:${minutesId}:`
  const ownKey = `${prefix}${Date.now()}${newNonce()}`
  const keep = (saves: readonly TextSave[]): boolean => {
    try {
      if (saves.length > 0) localStorage.setItem(ownKey, JSON.stringify(saves))
      else localStorage.removeItem(ownKey)
      return true
    } catch {
      return saves.length === 0
    }
  }
  const take = (): TextSave[] => {
    try {
      const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix))
      const saves = keys
        .sort()
        .flatMap((key) => z.array(textSave).safeParse(JSON.parse(localStorage.getItem(key) ?? "")).data ?? [])
      if (keep(saves)) for (const key of keys) if (key !== ownKey) localStorage.removeItem(key)
      return saves
    } catch {
      return []
    }
  }
  return { take, keep }
}
