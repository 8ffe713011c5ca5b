import { z } from "zod"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, type Precondition } from "@/lib/platform/db"
import { type Collection, readList, readOne } from "../queries/collection"
import { rowIdsOf } from "../queries/external-ids"
import { listing, listOf } from "../schema/common"
import { setExternalIds } from "./external-ids"
import { andThen, type Call, type Operation, operation } from "./operation"
import { checkRevision } from "./revision"

type About = { readonly summary: string; readonly description?: string }
type Input = { readonly externalId?: string | null | undefined; readonly [field: string]: unknown }

/** Refuses an id of the caller's that names another row than `id`. */
async function checkExternalId(
  of: Collection,
  { actor }: Call,
  { externalId }: Input,
  id?: string,
): Promise<Outcome<null>> {
  const other = externalId ? (await rowIdsOf(actor, of.table, [externalId])).get(externalId) : undefined
  return other && other !== id ? refuse({ code: "external_id_taken", externalId, id: other }) : accept(null)
}

/** The usual operations of a collection. Each write answers with the row as it is afterwards. */
export function resource<Row extends { id: string }>(of: Collection<Row>) {
  const {
    area,
    path,
    names: [single, plural],
  } = of
  const ownId = of.hasExternalIds ? { externalId: z.string().nullable().describe("The id in your own system.") } : {}
  const answer = of.row.extend({ ...ownId, ...(of.revisedByChanges ? { revision: z.int() } : {}) }).meta({ id: single })
  const ofRow = { area, path: `${path}/{id}`, answer }
  const { externalId, ...usual } = listing.shape
  const named = async (call: Call, id: string, input: Input): Promise<Outcome<Row>> => {
    if (input.externalId !== undefined)
      await setExternalIds(db(), call.actor, of.table, [{ id, externalId: input.externalId }])
    return readOne(of, call, id)
  }
  const reads = [
    operation({
      name: `list${plural}`,
      method: "GET",
      path,
      area,
      summary: `List ${path.slice(1).replaceAll("-", " ")}`,
      description: of.description,
      query: z.strictObject({ ...usual, ...(of.hasExternalIds ? { externalId } : {}), ...of.filter.shape }),
      answer: listOf(answer),
      run: (call) => readList(of, call, listing.parse(call.search), of.filter.parse(call.search)),
    }),
    operation({
      ...ofRow,
      name: `get${single}`,
      method: "GET",
      summary: "Read one by its id",
      run: (call) => readOne(of, call, call.id),
    }),
  ]
  return {
    reads,
    answer,
    /** `write` returns the id of the new row. */
    create: <Body extends Input>(
      about: About,
      body: z.ZodType<Body>,
      write: (call: Call, body: Body) => Promise<Outcome<string>>,
    ): Operation =>
      operation({
        ...about,
        name: `create${single}`,
        method: "POST",
        path,
        area,
        body,
        answer,
        creates: true,
        run: (call) =>
          andThen(checkExternalId(of, call, call.body), () =>
            andThen(write(call, call.body), (id) => named(call, id, call.body)),
          ),
      }),
    /** `write` is not called for a change of the external id alone. If rows are `revisedByChanges`, its store asks `isCurrent`. */
    update: <Body extends Input>(
      about: About,
      body: z.ZodType<Body>,
      write: (call: Call, body: Body, row: Row, isCurrent: Precondition) => Promise<Outcome<unknown>>,
    ): Operation =>
      operation({
        ...about,
        ...ofRow,
        name: `update${single}`,
        method: "PATCH",
        body,
        run: async (call) => {
          const row = await readOne(of, call, call.id)
          if (!row.ok) return row
          const seen = of.revisedByChanges ? call.body.revision : undefined
          const isCurrent: Precondition = (tx) => checkRevision(tx, of, call.id, seen)
          const free = await checkExternalId(of, call, call.body, call.id)
          if (!free.ok) return free
          const changes = Object.keys(call.body).some(
            (field) => field !== "externalId" && !(of.revisedByChanges && field === "revision"),
          )
          return andThen(changes ? write(call, call.body, row.value, isCurrent) : isCurrent(db()), () =>
            named(call, call.id, call.body),
          )
        },
      }),
    /** "cancel" keeps the row as a record and answers with it. "delete" answers 204. */
    remove: (
      verb: "cancel" | "delete",
      about: About,
      write: (call: Call, row: Row) => Promise<Outcome<unknown>>,
    ): Operation =>
      operation({
        ...about,
        ...ofRow,
        name: `${verb}${single}`,
        method: "DELETE",
        answer: verb === "cancel" ? answer : null,
        run: (call) =>
          andThen(readOne(of, call, call.id), (row) =>
            andThen(write(call, row), () => (verb === "cancel" ? readOne(of, call, call.id) : accept(null))),
          ),
      }),
  }
}
