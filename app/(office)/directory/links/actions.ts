"use server"

import { refresh } from "next/cache"
import { timedAction } from "@/lib/platform/action"
import { endLinksInput } from "@/lib/workflows/links/schema"
import { endLinks } from "@/lib/workflows/links/store/end"

export const endLinksAction = timedAction("links.end", endLinksInput, endLinks, refresh)
