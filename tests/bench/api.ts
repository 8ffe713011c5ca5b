import http from "node:http"
import { setTimeout as pause } from "node:timers/promises"
import { createTokenInput } from "@/lib/integration/tokens/schema"
import { createToken } from "@/lib/integration/tokens/store/tokens"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { API_ROOT, REQUESTS_A_MINUTE } from "@/lib/workflows/api/schema/common"
import { MOST_IN_BATCH } from "@/lib/workflows/api/schema/directory"
import { freePort } from "../support/free-port"
import { feltBy } from "./busy"
import { type BenchLine, ms } from "./line"
import { stage } from "./server/stage"
import { startProduct } from "./server/start"

const PEOPLE = 20_000
const ROUNDS = 7
/** Requests of one kind in a round. Each round has a token of its own, and stays within its rate. */
const REQUESTS = 200

const agent = new http.Agent({ keepAlive: true })

function send(url: string, token: string, body?: object): Promise<{ status: number; text: string }> {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" }
  return new Promise((resolve, reject) => {
    const request = http.request(url, { agent, headers, method: body ? "POST" : "GET" }, (answer) => {
      const pieces: Buffer[] = []
      answer.on("data", (piece) => pieces.push(piece))
      answer.once("end", () => resolve({ status: answer.statusCode ?? 0, text: Buffer.concat(pieces).toString() }))
    })
    request.once("error", reject).end(body && JSON.stringify(body))
  })
}

const personAt = (n: number) => ({
  externalId: `oa-${n}`,
  name: "王李张刘陈杨黄赵吴周".charAt(n % 10) + String.fromCodePoint(20_000 + (n % 997), 22_000 + (n % 811)),
  unit: `单位${n % 500}`,
  phone: String(13_700_000_000 + n),
})

/** Sends all people, and returns the seconds that it took and how many of them were written. */
async function synchronise(api: string, token: string): Promise<{ seconds: number; written: number }> {
  const began = performance.now()
  let written = 0
  for (let from = 0; from < PEOPLE; from += MOST_IN_BATCH) {
    const people = Array.from({ length: MOST_IN_BATCH }, (_, at) => personAt(from + at))
    const { status, text } = await send(`${api}/people/batches`, token, { people })
    if (status !== 200) throw new Error(text)
    written += MOST_IN_BATCH - JSON.parse(text).unchanged
  }
  return { seconds: (performance.now() - began) / 1000, written }
}

async function perSecond(url: string, token: string): Promise<number> {
  const began = performance.now()
  for (let turn = 0; turn < REQUESTS; turn += 1) {
    const { status, text } = await send(url, token)
    if (status !== 200) throw new Error(text)
  }
  return (REQUESTS * 1000) / (performance.now() - began)
}

/** The bare query is the one by which a token is looked up: it reads one row, so it is faster than any query of a hundred. */
async function throughput(api: string, tokens: readonly string[]): Promise<BenchLine> {
  const pairs: { page: number; bare: number }[] = []
  for (const token of tokens)
    pairs.push({ page: await perSecond(`${api}/people`, token), bare: await perSecond(`${api}/tokens/current`, token) })
  const { page = 0, bare = 1 } = pairs.sort((a, b) => a.page / a.bare - b.page / b.bare)[Math.floor(ROUNDS / 2)] ?? {}
  const note = `${page.toFixed(0)} and ${bare.toFixed(0)} a second, one at a time`
  return {
    name: "API: a page of 100 people against a bare query",
    value: page / bare,
    unit: "×",
    limit: 0.5,
    least: true,
    note,
  }
}

/** Uses up a minute's requests as fast as 20 connections can, and goes on for five seconds although it is refused. */
async function flood(api: string, token: string): Promise<void> {
  let left = REQUESTS_A_MINUTE
  const connections = (work: () => Promise<void>) => Promise.all(Array.from({ length: 20 }, work))
  await connections(async () => {
    while (left-- > 0) await send(`${api}/people`, token)
  })
  let going = true
  void pause(5000).then(() => {
    going = false
  })
  await connections(async () => {
    while (going) await send(`${api}/people`, token)
  })
}

/** The built product with the sample session, as another system of the office uses it. */
export async function bench(): Promise<BenchLine[]> {
  const tokens: string[] = []
  const ready = await stage(async ({ id }) => {
    while (tokens.length < ROUNDS + 2) {
      const made = await createToken(
        THE_PROGRAM,
        id,
        createTokenInput.parse({ name: "bench", writes: true }),
        new Date(),
      )
      if (!made.ok) throw new Error(made.refusal.code)
      tokens.push(made.value.token)
    }
  })
  const product = await startProduct(ready.data, await freePort())
  try {
    const api = product.address + API_ROOT
    const [syncing = "", flooding = "", ...reading] = tokens
    const first = await synchronise(api, syncing)
    const second = await synchronise(api, syncing)
    const page = await throughput(api, reading)
    const link = ready.links[0] ?? "/"
    await fetch(product.address + link)
    const felt = await feltBy(product.address, link, () => flood(api, flooding))
    return [
      {
        name: "API: 20,000 people synchronised",
        value: first.seconds,
        unit: "s",
        limit: 60,
        note: `${first.written} written`,
      },
      {
        name: "API: written by the same again",
        value: second.written,
        unit: "people",
        limit: 0,
        note: `in ${second.seconds.toFixed(1)} s`,
      },
      page,
      ms("API: a delegate's page beside a client at its rate limit, p99", felt.page, 250),
    ]
  } finally {
    agent.destroy()
    await product.stop()
  }
}
