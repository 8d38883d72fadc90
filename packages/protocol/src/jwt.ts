/** Whether a token has the form of a JWT. */
export function isJwt(token = ""): boolean {
  return /^[\w-]+\.[\w-]+\.[\w-]*$/.test(token);
}
