import type { Rows } from "@/lib/kernel/tables/table"
import { type DECLARED, NOUNS } from "./list"

type TakesTables<Declared> = Declared extends { tables: infer Own } ? (tables: Own) => void : never
/** The tables of all nouns in one type. */
type Joined = TakesTables<(typeof DECLARED)[number]> extends (tables: infer All) => void ? All : never
type AllTables = { readonly [Name in keyof Joined]: Joined[Name] }

/** Every table of the database. Like the list of nouns, it is for the parts that cut across. */
export const TABLES: AllTables = Object.assign({}, ...NOUNS.map(({ tables }) => tables))

/** The rows of one event, as its file holds them. */
export type EventRows = Rows<AllTables>
