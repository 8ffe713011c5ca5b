import { z } from "zod"
import { MAX_ID_LENGTH } from "@/lib/kernel/ids"
import type { HallDescription } from "../schema"

export const MAX_NAMED_LAYOUTS = 20
export const MAX_LAYOUT_NAME = 40

export const layoutName = z.string().trim().min(1).max(MAX_LAYOUT_NAME)
export const namedLayoutInput = z.object({ id: z.string().min(1).max(MAX_ID_LENGTH) })
export const renameLayoutInput = namedLayoutInput.extend({ name: layoutName })

/** A layout that a room keeps for sessions to start from. */
export type NamedLayout = { id: string; name: string; description: HallDescription }
