// The page at a door for numbered copies, which users reach from the paper and its collectors by their personal links.

import { copyDeskFor, type OneMaterial } from "@/lib/day/materials/queries/copy-desk"
import { copyDeed } from "@/lib/day/materials/schema/desk"
import { takeCopyDeed } from "@/lib/day/materials/store/copies"
import type { Actor } from "@/lib/kernel/actor"
import { wordsFor } from "@/lib/platform/messages"
import { offlinePage, offlineSync } from "./offline-route"

export const copiesPage = (request: Request): Promise<Response> =>
  offlinePage(request, {
    page: "copies",
    title: (locale) => wordsFor(locale, "materials")("desk.open"),
    words: ["materials", "changes"],
    readsCodes: true,
  })

export const syncCopies = (request: Request, actor: Actor, input: OneMaterial): Promise<Response> =>
  offlineSync(request, {
    deed: copyDeed,
    take: (entry) => takeCopyDeed(actor, input, entry),
    view: () => copyDeskFor(actor, input),
  })
