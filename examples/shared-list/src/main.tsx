import { type ReactNode, StrictMode, useEffect, useState } from "react";
import { createRoot } from "react-dom/client";
import { SignIn } from "./account/sign-in.js";
import { Workspace } from "./projects/workspace.js";
import { useSession } from "./sync.js";
import { Toast } from "./ui/toast.js";

/** The device remembers its user, so that the app opens without the issuer. */
function App(): ReactNode {
  const [user, setUser] = useState(localStorage.getItem("user"));
  const signIn = (name: string): void => {
    localStorage.setItem("user", name);
    setUser(name);
  };
  const forget = (): void => {
    localStorage.removeItem("user");
    history.replaceState(null, "", "/");
    setUser(null);
  };
  return user === null ? <SignIn onSignIn={signIn} /> : <SignedIn user={user} onWiped={forget} />;
}

function SignedIn({ user, onWiped }: { user: string; onWiped: () => void }): ReactNode {
  const session = useSession(user);
  const local = session?.local;
  // Every tab gets this event when one of them signs out.
  useEffect(
    () => local?.onEvent(({ type }) => type === "destroyed" && onWiped()),
    [local, onWiped],
  );
  if (session === undefined) return <progress aria-label="Opening" />;
  return (
    <>
      <Workspace session={session} />
      <Toast />
    </>
  );
}

const root = document.querySelector("#app") as Element;
const onUncaughtError = (error: unknown): void => root.append(`The app failed. ${String(error)}`);
createRoot(root, { onUncaughtError }).render(
  <StrictMode>
    <App />
  </StrictMode>,
);

// Browsers have service workers only on https and on localhost.
if (import.meta.env.PROD) void navigator.serviceWorker?.register("/service-worker.js");
