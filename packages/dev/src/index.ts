/**
 * The demo sign-in of development mode, for the code of an app. It signs anyone in, without a
 * password, and does not work in a production build.
 *
 * @packageDocumentation
 */
import { DevError } from "./errors.js";
import { isLoopbackName } from "./loopback.js";

export { DevError } from "./errors.js";

export interface DemoSignInOptions {
  /** Default: `?user=NAME` in the page's address, else this tab's last user, else `ann`. */
  readonly user?: string | undefined;
  /** The value of the variable `VCLOCK_DEV` that `vc dev` sets. Vite and Next.js do not need it. */
  readonly url?: string | undefined;
}

export interface DemoSession {
  /** Such as `ann`. Members and authors have the issuer before it, as in `demo:ann`. */
  readonly user: string;
  /** The prefix of the user's private keys, such as `users/ann/`. */
  readonly home: string;
  /** For `openLocal`. */
  readonly options: {
    /** It changes when the data is reset, so the browser starts with an empty copy too. */
    readonly name: string;
    readonly servers: string;
    readonly prefixes: readonly string[];
    readonly token: () => Promise<string>;
  };
}

/** The globals of a browser. Server rendering has none of them. */
interface Page {
  readonly location?: { readonly hostname: string; readonly search: string };
  readonly sessionStorage?: {
    getItem(name: string): string | null;
    setItem(name: string, value: string): void;
  };
}

const LAST_USER = "vclock-demo-user";

/**
 * Signs in as a demo user. It does not wait for the network.
 *
 * @throws DevError in a production build, on another machine, or without development mode
 * @example
 * const { home, options } = demoSignIn();
 * const local = await openLocal(options);
 */
export function demoSignIn(given: DemoSignInOptions = {}): DemoSession {
  // Bundlers replace this expression, and then drop the rest of the function.
  if (process.env.NODE_ENV === "production") {
    const message = "demoSignIn() is for development. In production, use your own sign-in.";
    throw new DevError("VC_DEV_UNSAFE", message);
  }
  const page = globalThis as Page;
  if (page.location !== undefined && !isLoopbackName(page.location.hostname)) {
    const message = "Development mode works only on its own machine. Open this page at localhost.";
    throw new DevError("VC_DEV_UNSAFE", message);
  }
  const { url = urlOfNext(), user = userOf(page) } = given;
  if (!url) {
    throw new DevError(
      "VC_DEV_OPTIONS",
      "demoSignIn() needs development mode. In Vite, add the plugin of @vclock/dev/vite. Elsewhere, start your app with vc dev, and pass its variable VCLOCK_DEV as url.",
    );
  }
  // The last part of the path is the id of the data. The WebSocket is at the rest.
  const { href } = new URL(url);
  const idAt = href.lastIndexOf("/");
  const home = `users/${user}/`;
  const options = {
    name: `vclock-demo${href.slice(idAt)}/${user}`,
    servers: href.slice(0, idAt).replace(/^http/, "ws"),
    prefixes: [home],
    token: () => fetchToken(url, user),
  };
  return { user, home, options };
}

function urlOfNext(): string | undefined {
  try {
    return process.env.NEXT_PUBLIC_VCLOCK_DEV;
  } catch {
    // Other bundlers leave the expression as it is, and browsers have no `process`.
    return undefined;
  }
}

/** Each tab remembers its user, because an app's router may drop the parameter. */
function userOf({ location, sessionStorage }: Page): string {
  const named = new URLSearchParams(location?.search).get("user");
  if (named) sessionStorage?.setItem(LAST_USER, named);
  return named || sessionStorage?.getItem(LAST_USER) || "ann";
}

async function fetchToken(url: string, user: string): Promise<string> {
  const response = await fetch(`${url}/token?user=${encodeURIComponent(user)}`, { method: "POST" });
  const text = await response.text();
  if (response.ok) return text;
  throw new DevError("VC_DEV_OPTIONS", text);
}
