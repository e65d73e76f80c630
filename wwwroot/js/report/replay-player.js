// Moves through a run: on by itself, to a moment, or on to the next one as a clicker asks.

const STEP_MS = 100;      // ten steps a second are enough for the eye, and leave the laptop cool
const LONGEST_S = 5;      // nobody who pressed a clicker waits longer for the next moment

/** stops: offsets in order, the last is the end. onMove(offset); onPlaying(isPlaying, isOver). speed(): seconds a second. */
export function createPlayer({ span, stops, speed, onMove, onPlaying }) {
  let offset = span.from, goal = null, least = 0, last = 0, frame = 0;

  function move(to) {
    offset = Math.min(Math.max(to, span.from), span.to);
    onMove(offset);
  }

  function rest(to = offset) {
    cancelAnimationFrame(frame);
    goal = null;
    move(to);
    onPlaying(false, offset >= span.to);
  }

  function play(to = span.to, atLeast = 0) {
    if (offset >= span.to) move(span.from);
    [goal, least, last] = [to, atLeast, performance.now()];
    onPlaying(true, false);
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(step);
  }

  function step(now) {
    if (now - last >= STEP_MS) {
      const to = offset + ((now - last) / 1000) * Math.max(speed(), least);
      last = now;
      if (to >= goal) return rest(goal);
      move(to);
    }
    frame = requestAnimationFrame(step);
  }

  return {
    seek: rest,
    skip: (seconds) => rest(offset + seconds),
    toggle: () => (goal === null ? play() : rest()),
    /** Tells on until the next moment; asked again on the way there, it is there. */
    next() {
      const stop = stops.find((one) => one > offset) ?? span.to;
      if (goal === stop || offset >= span.to) rest(stop);
      else play(stop, (stop - offset) / LONGEST_S);
    },
    previous: () => rest(stops.findLast((one) => one < offset) ?? span.from),
  };
}
