"use server"

import { refresh } from "next/cache"
import { keyKeptInput } from "@/lib/core/office/schema"
import { confirmKeyKept } from "@/lib/core/office/store/backup-key"
import { formAction } from "@/lib/platform/action"

export const confirmKeyKeptAction = formAction("office.key_kept", keyKeptInput, confirmKeyKept, () => refresh())
