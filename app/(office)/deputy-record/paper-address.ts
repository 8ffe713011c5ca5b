import type { z } from "zod"
import type { recordPaperInput } from "@/lib/deputies/deputy-record/schema/inputs"
import { addressWith } from "../directory/_components/frame"

type Input = Partial<z.output<typeof recordPaperInput>> & { year: number }

export const recordPaperAddress = ({ year, ...input }: Input): string =>
  addressWith("/deputy-record/paper", { ...input, year: String(year) })
