import type { Erasure } from "@/lib/core/contracts/erasure"
import { unarchivedEvents } from "../queries/list"
import { sealArchives } from "./archive"

/** A name stays until the archive that it belongs in has been made, and that archive is not made again without it. */
export const erasure: Erasure = { spares: unarchivedEvents, erasing: sealArchives }
