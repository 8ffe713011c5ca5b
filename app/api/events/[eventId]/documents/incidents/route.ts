import { incidentPaperInput } from "@/lib/day/incidents/schema"
import { printIncidents } from "@/lib/day/incidents/store/papers"
import { paperRoute } from "../answer"
export const GET = paperRoute(incidentPaperInput, printIncidents)
