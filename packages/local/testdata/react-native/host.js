// What a phone gives an app, for a bare Hermes. The test carries out each call that this prints,
// and passes the result to `answer`.
/* oxlint-disable promise/no-callback-in-promise, promise/always-return -- it builds callbacks on calls */
const waiting = new Map();
let lastId = 0;

export function call(method, ...args) {
  const id = ++lastId;
  const replace = (_, value) => (value instanceof Uint8Array ? { $bytes: [...value] } : value);
  print(`CALL ${JSON.stringify({ id, method, args }, replace)}`);
  return new Promise((resolve) => waiting.set(id, resolve));
}

globalThis.answer = (id, json) => {
  const revive = (_, value) => (value?.$bytes ? Uint8Array.from(value.$bytes) : value);
  waiting.get(id)(JSON.parse(json, revive).result);
};

const timers = new Set();
globalThis.setTimeout = (callback, ms = 0) => {
  const timer = ++lastId;
  timers.add(timer);
  void call("sleep", ms).then(() => timers.delete(timer) && callback());
  return timer;
};
globalThis.setInterval = (callback, ms) => {
  const timer = ++lastId;
  timers.add(timer);
  void (async () => {
    for (await call("sleep", ms); timers.has(timer); await call("sleep", ms)) callback();
  })();
  return timer;
};
globalThis.clearTimeout = globalThis.clearInterval = (timer) => timers.delete(timer);
HermesInternal.enablePromiseRejectionTracker({
  allRejections: true,
  onUnhandled: (_, error) => call("done", String(error.stack)),
});
globalThis.queueMicrotask = (callback) => void Promise.resolve().then(callback);
globalThis.performance = { now: () => Date.now() };

globalThis.WebSocket = class {
  OPEN = 1;
  readyState = 1;
  listeners = {};
  constructor() {
    void call("connect").then(async () => {
      this.listeners.open();
      for (;;) this.listeners.message({ data: (await call("receive")).buffer });
    });
  }
  addEventListener = (type, listener) => (this.listeners[type] = listener);
  send = (bytes) => void call("send", bytes);
  close = () => (this.readyState = 3);
};

// React Native's own substitutes, which lack much of the standard.
globalThis.nativeModuleProxy = {};
globalThis.URL = require("react-native/Libraries/Blob/URL").URL;
globalThis.AbortController = require("abort-controller/dist/abort-controller").AbortController;

// Every React Native that is supported has these. The Hermes that npm offers as a program is older.
const at = function (index) {
  return this[index < 0 ? this.length + index : index];
};
Object.defineProperty(Object.getPrototypeOf([]), "at", { value: at });
Promise.allSettled = (all) => Promise.all(Array.from(all, (each) => each.catch(() => {})));
globalThis.atob = () => "";
globalThis.TextEncoder = class {
  encode = (text) => Uint8Array.from(unescape(encodeURIComponent(text)), (c) => c.charCodeAt(0));
};

/** What the README asks an app to add. */
export function addPolyfills() {
  const getRandomValues = (array) => array.map(() => Math.random() * 2 ** 32);
  globalThis.crypto = { getRandomValues };
  globalThis.TextDecoder = class {
    decode = (bytes) => decodeURIComponent(escape(String.fromCharCode(...bytes)));
  };
}

export function openDatabase() {
  const methods = ["execAsync", "runAsync", "getAllAsync", "closeAsync"];
  const opened = call("open");
  const remote = (method) => (...args) => opened.then(() => call(method, ...args));
  return Object.fromEntries(methods.map((method) => [method, remote(method)]));
}
