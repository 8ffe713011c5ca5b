"use server"

import { refresh } from "next/cache"
import { keyKeptAsk } from "@/lib/core/office/schema"
import { confirmKeyKept } from "@/lib/core/office/store/backup-key"
import { formAction } from "@/lib/platform/action"

export const confirmKeyKeptAction = formAction("office.key_kept", keyKeptAsk, confirmKeyKept, () => refresh())
