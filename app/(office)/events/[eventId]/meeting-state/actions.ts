"use server"

import { refresh } from "next/cache"
import { accept } from "@/lib/kernel/outcome"
import { timeOf } from "@/lib/kernel/zoned"
import { timedAction } from "@/lib/platform/action"
import { currentLocale } from "@/lib/platform/i18n"
import { nounSentence } from "@/lib/platform/noun-words"
import { stillOpenAt } from "@/lib/workflows/proceedings/queries"
import { changeStateInput, stillOpenInput } from "@/lib/workflows/proceedings/schema"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"

export const changeMeetingStateAction = timedAction("sitting.change", changeStateInput, changeMeetingState, refresh)

export const stillOpenAction = timedAction("sitting.still_open", stillOpenInput, async (actor, input, now) => {
  const found = await stillOpenAt(actor, input, now)
  if (!found.ok) return found
  const { zone, endsAt, matters } = found.value
  const reader = { zone, locale: await currentLocale() }
  return accept({
    time: timeOf(new Date(endsAt), zone),
    matters: matters.map(({ noun, sentence, path }) => ({ path, text: nounSentence(noun, sentence, reader) })),
  })
})
