const listening = globalThis as { huiwuHearsPg?: boolean }

// Two queries at once on one connection: `pg` warns of it once in a process; here it fails the test.
// `vi.resetModules()` loads this file again, and Node warns of the eleventh listener.
if (!listening.huiwuHearsPg)
  process.on("warning", ({ message }) => {
    if (message.includes("already executing a query")) console.error(message)
  })
listening.huiwuHearsPg = true
