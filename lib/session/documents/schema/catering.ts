import { z } from "zod"
import { documentInput } from "../schema"
import { reportFormat } from "./report"

export const cateringInput = z.object({
  eventId: z.string(),
  meeting: z.string(),
  version: documentInput.shape.version,
  format: reportFormat,
})
