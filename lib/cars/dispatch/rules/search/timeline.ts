/** Times that differ by less than this many minutes are equal. */
export const TOLERANCE = 1e-8

/**
 * The times of one route as a system of differences: each point has a window, follows the one before by at least its `gap`, and
 * each limit keeps two points at most `span` apart (a ride, or the whole route). Such a system has an earliest and a latest
 * solution if it has any, so the test is exact.
 */
export class Timeline {
  size = 0
  limits = 0
  readonly node: Int32Array
  readonly from: Float64Array
  readonly to: Float64Array
  readonly gap: Float64Array
  /** The sum of the gaps up to each point, as `earliest` left it. */
  readonly sum: Float64Array
  readonly first: Int32Array
  readonly last: Int32Array
  readonly span: Float64Array

  constructor(capacity: number) {
    this.node = new Int32Array(capacity)
    this.from = new Float64Array(capacity)
    this.to = new Float64Array(capacity)
    this.gap = new Float64Array(capacity)
    this.sum = new Float64Array(capacity)
    this.first = new Int32Array(capacity)
    this.last = new Int32Array(capacity)
    this.span = new Float64Array(capacity)
  }

  limit(first: number, last: number, span: number): void {
    if (span === Infinity) return
    this.first[this.limits] = first
    this.last[this.limits] = last
    this.span[this.limits++] = span
  }

  /** Writes the earliest solution. False if there is none. */
  earliest(times: Float64Array): boolean {
    const { size, limits, from, to, gap, sum, first, last, span } = this
    let time = from[0] as number
    let total = 0
    times[0] = time
    for (let point = 1; point < size; point++) {
      total += gap[point] as number
      time += gap[point] as number
      if (time < (from[point] as number)) time = from[point] as number
      if (time > (to[point] as number) + TOLERANCE) return false
      times[point] = time
      sum[point] = total
    }
    // A ride that is too long makes its pick-up later, which uses up waiting on the way and may lengthen another ride.
    for (let pass = 0; pass <= limits; pass++) {
      let moved = size
      for (let limit = limits - 1; limit >= 0; limit--) {
        const start = first[limit] as number
        const end = last[limit] as number
        const needed = (times[end] as number) - (span[limit] as number)
        if (needed <= (times[start] as number) + TOLERANCE) continue
        if (needed > (to[start] as number) + TOLERANCE) return false
        if ((sum[end] as number) - (sum[start] as number) > (span[limit] as number) + TOLERANCE) return false
        times[start] = needed
        if (start < moved) moved = start
      }
      if (moved === size) return true
      for (let point = moved + 1; point < size; point++) {
        const pushed = (times[point - 1] as number) + (gap[point] as number)
        if (pushed <= (times[point] as number)) continue
        if (pushed > (to[point] as number) + TOLERANCE) return false
        times[point] = pushed
      }
    }
    return false
  }

  /** Writes the latest solution of a system that has one. */
  latest(times: Float64Array): void {
    const { size, limits, to, gap, first, last, span } = this
    let time = to[size - 1] as number
    times[size - 1] = time
    for (let point = size - 2; point >= 0; point--) {
      time -= gap[point + 1] as number
      if (time > (to[point] as number)) time = to[point] as number
      times[point] = time
    }
    for (let pass = 0; pass <= limits; pass++) {
      let moved = 0
      for (let limit = 0; limit < limits; limit++) {
        const end = last[limit] as number
        const allowed = (times[first[limit] as number] as number) + (span[limit] as number)
        if (allowed >= (times[end] as number) - TOLERANCE) continue
        times[end] = allowed
        if (end > moved) moved = end
      }
      if (moved === 0) return
      for (let point = moved - 1; point >= 0; point--) {
        const pulled = (times[point + 1] as number) - (gap[point + 1] as number)
        if (pulled < (times[point] as number)) times[point] = pulled
      }
    }
  }
}
