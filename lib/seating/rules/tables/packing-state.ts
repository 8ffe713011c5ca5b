import { type Block, type Circle, COSTS, type Gap, type PackedTable, type Packing } from "../../schema/packing"

export const UNSEATED = -1

/** A packing in progress. Moving one block takes time for its circles only. */
export class PackingState {
  /** The gap of each block. */
  readonly gapOf: Int32Array
  /** The blocks in each gap. */
  readonly blocksIn: number[][]
  /** The free seats of each gap. */
  readonly room: Int32Array
  readonly #accessible: Int32Array
  readonly #people: Int32Array
  readonly #hosts: Int32Array
  /** By circle × tables + table. */
  readonly #members: Uint16Array

  constructor(private readonly packing: Packing) {
    const { gaps, tables, blocks, circles } = packing
    this.gapOf = new Int32Array(blocks.length).fill(UNSEATED)
    this.blocksIn = gaps.map(() => [])
    this.room = Int32Array.from(gaps, ({ seats }) => seats)
    this.#accessible = Int32Array.from(gaps, ({ accessible }) => accessible)
    this.#people = Int32Array.from(tables, ({ people }) => people)
    this.#hosts = Int32Array.from(tables, ({ hosts }) => hosts)
    this.#members = new Uint16Array(circles.length * tables.length)
    for (const [circle, { seated }] of circles.entries())
      for (const table of seated) add(this.#members, circle * tables.length + table, 1)
  }

  /** What it would cost to put an unseated block into a gap, by the rules about people. Infinite if it does not fit. */
  costOfPeople(number: number, gap: number): number {
    const { blocks, gaps, circles, tables } = this.packing
    const block = blocks[number] as Block
    if ((this.room[gap] as number) < block.size) return Number.POSITIVE_INFINITY
    const { table } = gaps[gap] as Gap
    let cost = block.costs[gap] as number
    for (const { circle, count } of block.circles)
      cost += (circles[circle] as Circle).weight * count * (this.#members[circle * tables.length + table] as number)
    if (block.wheelchairs === 0) return cost
    return cost + COSTS.notAccessible * Math.max(0, block.wheelchairs - Math.max(0, this.#accessible[gap] as number))
  }

  /** The same by the rules about how tables are filled. */
  costOfFilling(number: number, gap: number): number {
    const { blocks, gaps, tables } = this.packing
    const { size, hosts: ownHosts } = blocks[number] as Block
    const { table } = gaps[gap] as Gap
    const rules = tables[table] as PackedTable
    const people = this.#people[table] as number
    const hosts = this.#hosts[table] as number
    const room = this.room[gap] as number
    const singles = Number(room - size === 1) - Number(room === 1)
    return (
      tableCost(rules, people + size, hosts + ownHosts) - tableCost(rules, people, hosts) + singles * COSTS.singleChair
    )
  }

  /** Seats an unseated block, and returns the change in cost. */
  put(number: number, gap: number): number {
    const change = this.#costOfSeating(number, gap)
    this.#count(number, gap, 1)
    this.gapOf[number] = gap
    this.blocksIn[gap]?.push(number)
    return change
  }

  /** Unseats a seated block, and returns the change in cost. */
  take(number: number): number {
    const gap = this.gapOf[number] as number
    const others = this.blocksIn[gap] as number[]
    others[others.lastIndexOf(number)] = others[others.length - 1] as number
    others.pop()
    this.#count(number, gap, -1)
    this.gapOf[number] = UNSEATED
    return -this.#costOfSeating(number, gap)
  }

  #costOfSeating(number: number, gap: number): number {
    const { blocks } = this.packing
    const unseated = (blocks[number] as Block).size * (COSTS.unseated + blocks.length - number)
    return this.costOfPeople(number, gap) + this.costOfFilling(number, gap) - unseated
  }

  #count(number: number, gap: number, sign: number): void {
    const { blocks, gaps, tables } = this.packing
    const { size, wheelchairs, hosts, circles } = blocks[number] as Block
    const { table } = gaps[gap] as Gap
    add(this.room, gap, -sign * size)
    add(this.#accessible, gap, -sign * wheelchairs)
    add(this.#people, table, sign * size)
    add(this.#hosts, table, sign * hosts)
    for (const { circle, count } of circles) add(this.#members, circle * tables.length + table, sign * count)
  }
}

function add(counts: Int32Array | Uint16Array, at: number, by: number): void {
  counts[at] = (counts[at] as number) + by
}

const tableCost = ({ openingCost, noHostCost, least }: PackedTable, people: number, hosts: number): number =>
  people === 0 ? 0 : openingCost + (hosts === 0 ? noHostCost : 0) + COSTS.tooFew * Math.max(0, least - people)
