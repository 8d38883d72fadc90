/** Light or dark: as the system has it, or as the reader chose. */
import { useEffect, useState } from "preact/hooks";
import { store, stored } from "../api/storage.js";

export type ThemeName = "light" | "dark";

const STORED = "vclock-theme";

function preferred(): ThemeName {
  const chosen = stored(STORED, "localStorage");
  if (chosen === "light" || chosen === "dark") return chosen;
  return globalThis.matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
}

export function useTheme(): [ThemeName, (theme: ThemeName) => void] {
  const [theme, setTheme] = useState(preferred);
  useEffect(() => {
    document.documentElement.dataset["theme"] = theme;
  }, [theme]);
  useEffect(() => {
    const media = globalThis.matchMedia("(prefers-color-scheme: dark)");
    const changed = () => setTheme(preferred());
    media.addEventListener("change", changed);
    return () => media.removeEventListener("change", changed);
  }, []);
  const choose = (theme: ThemeName) => {
    store(STORED, theme, "localStorage");
    setTheme(theme);
  };
  return [theme, choose];
}
