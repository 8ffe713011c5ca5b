import { printDocument } from "@/lib/session/documents/store/print"
import { reprintStale } from "@/lib/session/documents/store/reprint"
import { loadOrderedCards } from "../queries/ordered-cards"

/** `printDocument`, with the steps of unfinished tasks on the list of card changes. */
export const printDocumentWithTasks: typeof printDocument = (actor, eventId, asked, when) =>
  printDocument(actor, eventId, asked, { ...when, loadOrderedCards })

/** `reprintStale`, with the steps of unfinished tasks on the lists of card changes. */
export const reprintStaleWithTasks: typeof reprintStale = (actor, eventId, when, others) =>
  reprintStale(actor, eventId, { ...when, loadOrderedCards }, others)
