/** Pitches in hertz: each kind of answer has a tune of its own. */
const TUNES = {
  pine: [880, 1320],
  blue: [660, 440],
  neutral: [660],
  amber: [520, 520, 520],
  seal: [220, 180, 220, 180],
} as const
const BEAT = 0.12
let audio: AudioContext | undefined

export function playAnswer(tone: keyof typeof TUNES): void {
  audio ??= new AudioContext()
  for (const [beat, frequency] of TUNES[tone].entries()) {
    const note = new OscillatorNode(audio, { frequency, type: "triangle" })
    note.connect(audio.destination)
    note.start(audio.currentTime + beat * BEAT)
    note.stop(audio.currentTime + (beat + 0.8) * BEAT)
  }
}
