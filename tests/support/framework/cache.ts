// Stands in for `next/cache` in the tests of stores (vitest.config.ts).

export const refresh = () => {}
