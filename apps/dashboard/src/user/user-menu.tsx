/** Who is signed in, and the way in or out. Nothing where the servers know no users. */
import { signOut, wantSignIn } from "../api/session.js";
import type { Me } from "../api/types.js";
import { Button } from "../ui/controls.js";

/**
 * Asks before texts are lost that are not written, as the browser does before it closes the page.
 */
function leave(): void {
  const closing = new Event("beforeunload", { cancelable: true });
  const hasTexts = !globalThis.dispatchEvent(closing);
  if (!hasTexts || confirm("Sign out, and discard the text that you have not written?")) signOut();
}

export function UserMenu({ me, token }: { me: Me | undefined; token: string | undefined }) {
  if (me?.isProtected !== true) return null;
  return (
    <span class="user">
      <span class="small" title="The user that you are signed in as">
        {token === undefined && me.user === "anonymous" ? "not signed in" : me.user}
      </span>
      {token === undefined ? (
        <Button look="low small" onClick={() => wantSignIn(true)}>
          Sign in
        </Button>
      ) : (
        <Button look="low small" onClick={leave}>
          Sign out
        </Button>
      )}
    </span>
  );
}
