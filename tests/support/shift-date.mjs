/**
 * Puts `Date` this many milliseconds ahead of the machine's clock; it keeps running, and timers stay real. Fake timers would either
 * stop the time or advance it in steps, and rows are ordered by it. Uses nothing from outside, so that a page can run it too.
 */
export function shiftDate(milliseconds) {
  const isInstalled = "dateShift" in globalThis
  globalThis.dateShift = milliseconds
  if (isInstalled) return
  const MachineDate = Date
  const machineNow = Date.now
  MachineDate.now = () => machineNow() + globalThis.dateShift
  function shifted(...parts) {
    if (!new.target) return new shifted().toString()
    const given = parts.length > 0 ? parts : [MachineDate.now()]
    return new.target === shifted ? new MachineDate(...given) : Reflect.construct(MachineDate, given, new.target)
  }
  Object.defineProperties(shifted, Object.getOwnPropertyDescriptors(MachineDate))
  MachineDate.prototype.constructor = shifted
  globalThis.Date = shifted
}
