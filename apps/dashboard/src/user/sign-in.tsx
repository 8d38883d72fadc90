/**
 * Asks for a token: in place of the views, or above them, so that nothing that was typed there is
 * lost.
 */
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Asking, signIn, signOut, wantSignIn } from "../api/session.js";
import { Button, submitting } from "../ui/controls.js";
import { useMe } from "./me.js";

const TEXTS: Readonly<Record<Asking, readonly [title: string, text: string]>> = {
  missing: ["Sign in", "Enter the token that you got from an administrator of this cluster."],
  rejected: ["Sign in again", "The server no longer accepts your token. What you typed is kept."],
  wanted: ["Sign in", "With a token, you may see and do more."],
};

/** In place of the views. */
export function SignInCard({ asks }: { asks: Asking }) {
  return (
    <section class="card sign-in" aria-labelledby="sign-in">
      <SignInForm asks={asks} />
    </section>
  );
}

/** Above the views. */
export function SignInDialog({ asks }: { asks: Asking }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  /** Escape closes it only if the user opened it. */
  const closed = () => {
    if (asks === "wanted") wantSignIn(false);
    else dialog.current?.showModal();
  };
  return (
    <dialog class="card sign-in" ref={dialog} aria-labelledby="sign-in" onClose={closed}>
      <SignInForm asks={asks} />
    </dialog>
  );
}

function SignInForm({ asks }: { asks: Asking }) {
  const { user } = useMe();
  const name = useRef<HTMLInputElement>(null);
  const field = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<string>();
  const [isBusy, setBusy] = useState(false);
  const [title, text] = TEXTS[asks];
  useLayoutEffect(() => field.current?.focus(), []);
  const submit = async () => {
    setBusy(true);
    const wrong = await signIn(field.current?.value.trim() ?? "", (user) => {
      // Password managers keep the token under this name.
      if (name.current !== null) name.current.value = user;
    });
    setBusy(false);
    setError(wrong);
    if (wrong !== undefined) field.current?.select();
  };
  return (
    <form class="stack" noValidate onSubmit={submitting(() => void submit())}>
      <h2 id="sign-in">{title}</h2>
      <p class="faint">{text}</p>
      <input ref={name} name="username" autocomplete="username" defaultValue={user} hidden />
      <label class="field">
        <span>Token</span>
        <input
          ref={field}
          class="input"
          type="password"
          name="password"
          autocomplete="current-password"
          spellcheck={false}
          aria-invalid={error !== undefined}
          aria-describedby="sign-in-error"
        />
      </label>
      <p id="sign-in-error" class="wrong" role="alert">
        {error}
      </p>
      <div class="row">
        <Button type="submit" look="main" disabled={isBusy}>
          {isBusy ? "Signing in…" : "Sign in"}
        </Button>
        {asks === "wanted" ? <Button onClick={() => wantSignIn(false)}>Cancel</Button> : null}
        {asks === "rejected" ? <Button onClick={signOut}>Sign out</Button> : null}
      </div>
    </form>
  );
}
