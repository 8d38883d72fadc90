/**
 * Returns a function that a long loop awaits. It pauses after each `sliceMs` of work, so that the
 * tab can paint and handle input.
 */
export function pacer(sliceMs: number = 10): () => Promise<void> {
  let startMs = performance.now();
  return async () => {
    if (performance.now() < startMs + sliceMs) return;
    await nextTask();
    startMs = performance.now();
  };
}

/** A timer would take a second or more in a hidden tab. React Native has no channels. */
function nextTask(): Promise<unknown> {
  return new Promise((resolve) => {
    if (typeof MessageChannel === "undefined") return void setTimeout(resolve);
    const { port1, port2 } = new MessageChannel();
    port1.addEventListener("message", () => resolve(port1.close()));
    port1.start();
    port2.postMessage(0);
  });
}
