/** Whether a token has the form of a JWT. */
export function isJwt(token = ""): boolean {
  return /^[\w-]+\.[\w-]+\.[\w-]*$/.test(token);
}

/** Every runtime provides this, but it is not part of ECMAScript. */
declare function atob(base64: string): string;

/** Returns a JWT's claims without verifying them, or an empty object for any other token. */
export function claimsOf(token: string | undefined): Readonly<Record<string, unknown>> {
  try {
    const text = atob((token?.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
    return { ...(JSON.parse(text) as object) };
  } catch {
    return {};
  }
}
