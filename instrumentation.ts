/** Runs once in every server process, before the first request. */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME === "nodejs" && process.env.NEXT_PHASE !== "phase-production-build") {
    const { boot } = await import("./lib/platform/boot")
    await boot()
    const { startFollowingClock } = await import("./lib/platform/clock-pump")
    await startFollowingClock()
    const { startFollowingProfile } = await import("./lib/core/office/queries/profile")
    await startFollowingProfile()
    const { installServerHooks } = await import("./lib/platform/server-hooks")
    installServerHooks()
    const { collectWhenIdle } = await import("./lib/platform/idle-memory")
    collectWhenIdle()
    // The server that `huiwu doctor` starts for a moment must send, erase and seal nothing.
    if (process.env.HUIWU_DOCTOR_TRIAL) return
    const { startJobs } = await import("./lib/workflows/jobs/store")
    startJobs()
  }
}
