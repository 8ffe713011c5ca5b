import { onDatabase } from "../database"
import { bad, type Finding, fine } from "./finding"

/** In winter and in summer, because a zone may equal UTC for half the year. */
const SAMPLES = [new Date("2027-01-13T01:00:00Z"), new Date("2027-07-13T01:00:00Z")]

/** Sends a time through the stores' client and reads one. Each is compared with a plain number, or two equal errors would cancel out. */
export const checkTimes = (url: string): Promise<Finding> =>
  onDatabase(url, async () => {
    const { db } = await import("@/lib/platform/db")
    for (const sample of SAMPLES) {
      const seconds = sample.getTime() / 1000
      const [row] = await db().$queryRaw<{ written: number; read: Date; zone: string }[]>`
        SELECT extract(epoch FROM ${sample}::timestamptz)::float8 AS written, to_timestamp(${seconds}::float8) AS read,
          current_setting('TimeZone') AS zone`
      if (row?.written !== seconds || row.read.getTime() !== sample.getTime())
        return bad(
          `时间读写有误：连接的时区为 ${row?.zone}，应为 UTC。连接池须使用会话模式`,
          `times are written or read wrongly: the connection's zone is ${row?.zone}, not UTC. A connection pooler must be in session mode`,
        )
    }
    return fine("时间写入和读取正确", "a time was written and read back unchanged")
  })
