import { DARK, LIGHT, type Palette } from "./palette.js";

/** `auto` follows the system of the reader. */
export type Theme = "light" | "dark" | "auto";

const FONT = `system-ui,-apple-system,"Segoe UI",Roboto,"Helvetica Neue",Arial,sans-serif`;

/** The rules of both themes. */
export const SHAPE_RULES: string = [
  `.vc text{font:12px ${FONT};unicode-bidi:isolate}`,
  `.vc .name{font-weight:600}`,
  `.vc .small{font-size:8px}`,
  `.vc .title{font-size:15px;font-weight:600}`,
  `.vc .number{font-size:10px;text-anchor:end;font-variant-numeric:tabular-nums}`,
  `.vc .label{paint-order:stroke;stroke-width:4px;stroke-linejoin:round}`,
  `.vc .fold{font-style:italic}`,
  `.vc .lane{stroke-width:1.5}`,
  `.vc .grid{stroke-width:1}`,
  `.vc .line{fill:none;stroke-width:1.6;stroke-linecap:round}`,
  `.vc .via{stroke-dasharray:2 5}`,
  `.vc .path{fill:none;stroke-width:5;stroke-linecap:round;stroke-linejoin:round;opacity:.85}`,
  `.vc .dim path,.vc .dim circle{opacity:.4}`,
].join("\n");

/** The rules of one theme. @param scope a selector for their beginning. */
export function themeRules(palette: Palette, scope = ""): string {
  const { background, ink, faint, lane, grid, accent, hosts, onHost } = palette;
  const rules = [
    `.vc .back{fill:${background}}`,
    `.vc text{fill:${ink}}`,
    `.vc .number,.vc .fold,.vc .summary,.vc .dim .label{fill:${faint}}`,
    `.vc .dots{fill:${faint}}`,
    `.vc .label{stroke:${background}}`,
    `.vc .lane{stroke:${lane}}`,
    `.vc .grid{stroke:${grid}}`,
    `.vc .path{stroke:${accent}}`,
    `.vc .dot{stroke:${background};stroke-width:2}`,
    ...hosts.flatMap((color, i) => [
      `.vc .h${i}{fill:${color}}`,
      `.vc .line.h${i}{fill:none;stroke:${color}}`,
    ]),
    `.vc .name{fill:${onHost}}`,
  ];
  return rules.map((rule) => rule.replaceAll(".vc ", `${scope}.vc `)).join("\n");
}

/** The style sheet of a drawing. */
export function styleOf(theme: Theme): string {
  const colors = themeRules(theme === "dark" ? DARK : LIGHT);
  const dark = `\n@media (prefers-color-scheme:dark){\n${themeRules(DARK)}\n}`;
  return `${SHAPE_RULES}\n${colors}${theme === "auto" ? dark : ""}`;
}
