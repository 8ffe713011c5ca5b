import { bilingual } from "../operator-language"

/** An error the operator can fix. Shown without a stack trace. */
export class LauncherError extends Error {
  constructor(
    readonly zh: string,
    readonly en: string,
  ) {
    super(bilingual(zh, en))
    this.name = "LauncherError"
  }
}

/** The product cannot run a PostgreSQL server on this machine, and needs DATABASE_URL. */
export class NoOwnServer extends LauncherError {}
