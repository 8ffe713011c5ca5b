/** An error the operator can fix. Shown in both languages, without a stack trace. */
export class LauncherError extends Error {
  constructor(
    readonly zh: string,
    readonly en: string,
  ) {
    super(`${zh}\n${en}`)
    this.name = "LauncherError"
  }
}

/** The product cannot run a PostgreSQL server on this machine, and needs DATABASE_URL. */
export class NoOwnServer extends LauncherError {}
