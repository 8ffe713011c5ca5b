import { Client, type ClientBase, type ClientConfig, type PoolConfig } from "pg"

/** How long to wait for a connection, in milliseconds. A busy server can take many seconds to accept one. */
export const CONNECT_TIMEOUT = 30_000

/**
 * Prisma's adapter writes times without an offset and ignores the offset that it reads, so it is right only in UTC. It and `pg` parse
 * only ISO dates. SET wins over the server's, the role's and the URL's settings, and passes through connection poolers.
 */
async function configureSession(client: ClientBase): Promise<void> {
  await client.query("SET TimeZone = 'UTC'; SET DateStyle = 'ISO'")
}

/** An error without a listener is thrown at the process. The next query on the connection reports it instead. */
const ignore = (): void => undefined

/** Opens a connection in UTC. All connections of the product come from here or from `poolConfig`. */
export async function connect(url: string, config: ClientConfig = {}): Promise<Client> {
  const client = new Client({ ...config, connectionString: url }).on("error", ignore)
  await client.connect()
  try {
    await configureSession(client)
  } catch (error) {
    await client.end()
    throw error
  }
  return client
}

/** Runs `work` on a connection of its own, and closes that afterwards. */
export async function withClient<T>(url: string, work: (client: Client) => Promise<T>): Promise<T> {
  const client = await connect(url)
  try {
    return await work(client)
  } finally {
    await client.end()
  }
}

/** The configuration of a pool whose connections are set up like those of `connect`. */
export const poolConfig = (url: string | undefined, config: PoolConfig): PoolConfig => ({
  ...config,
  connectionString: url,
  onConnect: (client) => configureSession(client.on("error", ignore)),
})
