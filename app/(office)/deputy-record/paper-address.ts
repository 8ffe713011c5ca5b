import type { z } from "zod"
import type { recordPaperAsk } from "@/lib/deputies/deputy-record/schema/asks"
import { addressWith } from "../directory/_components/frame"

type Ask = Partial<z.output<typeof recordPaperAsk>> & { year: number }

export const recordPaperAddress = ({ year, ...ask }: Ask): string =>
  addressWith("/deputy-record/paper", { ...ask, year: String(year) })
