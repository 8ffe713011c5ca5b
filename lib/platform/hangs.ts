/**
 * After this time a transaction, or a task beside the web server, is taken to hang and is ended (milliseconds). It is long, because
 * on a busy machine ordinary work may take thirty times its usual time. What stops hostile input are the limits of size and of
 * processor time.
 */
export const HANGS_AFTER = 30 * 60_000
