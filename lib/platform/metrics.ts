import { timingSafeEqual } from "node:crypto"
import type { RequestListener } from "node:http"
import { monitorEventLoopDelay, performance } from "node:perf_hooks"
import type { Histogram } from "prom-client"
import { asideTasks } from "./aside"
import { poolLoad } from "./db"
import { health } from "./health"

type Counters = {
  readonly answers: Promise<Histogram<"status">>
  readonly delay: ReturnType<typeof monitorEventLoopDelay>
}
/** Of this process, also when this module is loaded twice. */
const shared = globalThis as typeof globalThis & { huiwuCounters?: Counters }

async function newHistogram(): Promise<Histogram<"status">> {
  const { Histogram } = await import("prom-client")
  return new Histogram({
    name: "huiwu_http_request_duration_seconds",
    help: "Time taken to answer a request",
    labelNames: ["status"],
    buckets: [0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10],
    registers: [],
  })
}

/** The hook that counts every answer of the web server. Without HUIWU_METRICS_TOKEN nobody can ask, so nothing is loaded or counted. */
export function countAnswers(): RequestListener {
  if (!process.env.HUIWU_METRICS_TOKEN) return () => undefined
  const delay = monitorEventLoopDelay({ resolution: 20 })
  delay.enable()
  const answers = newHistogram()
  shared.huiwuCounters = { answers, delay }
  return (_request, response) => {
    const began = performance.now()
    response.once("close", async () => {
      const seconds = (performance.now() - began) / 1000
      const histogram = await answers
      histogram.observe({ status: `${Math.floor(response.statusCode / 100)}xx` }, seconds)
    })
  }
}

/** Whether a request brings HUIWU_METRICS_TOKEN. Never without that setting. */
export function watcherAsks(request: Request): boolean {
  const token = process.env.HUIWU_METRICS_TOKEN
  const given = Buffer.from(request.headers.get("authorization") ?? "")
  const wanted = Buffer.from(`Bearer ${token}`)
  return Boolean(token) && given.length === wanted.length && timingSafeEqual(given, wanted)
}

/** Everything in the OpenMetrics text format. The longest delay of the event loop is the one since it was last asked. */
export async function metricsText(): Promise<string> {
  const { Gauge, Registry } = await import("prom-client")
  const counters = shared.huiwuCounters
  const { status, figures } = await health()
  const pool = poolLoad()
  const gauges: Record<string, number | null | undefined> = {
    up: status === "ok" ? 1 : 0,
    resident_memory_bytes: process.memoryUsage.rss(),
    uptime_seconds: process.uptime(),
    event_loop_delay_max_seconds: counters && counters.delay.max / 1e9,
    event_loop_delay_p99_seconds: counters && counters.delay.percentile(99) / 1e9,
    database_connections: pool.open,
    database_connections_idle: pool.idle,
    database_requests_waiting: pool.waiting,
    aside_tasks: asideTasks(),
    outbox_messages_waiting: figures?.mailsWaiting,
    outbox_oldest_seconds: figures && figures.mailMinutes * 60,
    backup_age_seconds: figures?.backupHours && figures.backupHours * 3600,
    backup_failed: figures && Number(figures.backupError !== null),
    disk_free_bytes: figures?.diskMb && figures.diskMb * 2 ** 20,
    clock_ahead_seconds: figures?.clockSeconds,
  }
  counters?.delay.reset()
  const registry = new Registry<typeof Registry.OPENMETRICS_CONTENT_TYPE>()
  registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE)
  if (counters) registry.registerMetric(await counters.answers)
  for (const [name, value] of Object.entries(gauges))
    if (typeof value === "number" && Number.isFinite(value))
      new Gauge({ name: `huiwu_${name}`, help: name.replaceAll("_", " "), registers: [registry] }).set(value)
  return registry.metrics()
}
