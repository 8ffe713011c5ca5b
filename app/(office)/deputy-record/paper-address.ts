import type { z } from "zod"
import type { recordPaperInput } from "@/lib/deputies/deputy-record/schema/inputs"
import { addressWith } from "../directory/_components/frame"

type Ask = Partial<z.output<typeof recordPaperInput>> & { year: number }

export const recordPaperAddress = ({ year, ...ask }: Ask): string =>
  addressWith("/deputy-record/paper", { ...ask, year: String(year) })
