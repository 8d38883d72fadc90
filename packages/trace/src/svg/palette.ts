/**
 * The colours of a theme. The contrast to the background is at least 4.5 for text, and 2.8 for
 * lines.
 */
export interface Palette {
  readonly background: string;
  /** Text. */
  readonly ink: string;
  /** Secondary text: row numbers, folded events. */
  readonly faint: string;
  /** Lifelines. */
  readonly lane: string;
  /** Horizontal lines, for orientation only. */
  readonly grid: string;
  /** Selected and highlighted events. */
  readonly accent: string;
  /** The colours of the hosts' events, messages and names, in turn. */
  readonly hosts: readonly string[];
  /** The names of hosts, on these colours. */
  readonly onHost: string;
}

export const LIGHT: Palette = {
  background: "#ffffff",
  ink: "#1b212c",
  faint: "#586273",
  lane: "#8c97a8",
  grid: "#eef1f5",
  accent: "#d1197c",
  hosts: [
    "#1d5fbf",
    "#a84a00",
    "#14783c",
    "#7a3ec2",
    "#0b7285",
    "#b3263a",
    "#5f6b00",
    "#4a55d1",
    "#9a2f83",
    "#7a5230",
  ],
  onHost: "#ffffff",
};

export const DARK: Palette = {
  background: "#11151c",
  ink: "#e7ebf2",
  faint: "#a0abbb",
  lane: "#667386",
  grid: "#1c222c",
  accent: "#ff7ac0",
  hosts: [
    "#74aefc",
    "#f5a55c",
    "#62cf8c",
    "#c29cff",
    "#4fc9dc",
    "#ff8f99",
    "#c9d15f",
    "#a1aaff",
    "#f08fd6",
    "#d8aa7c",
  ],
  onHost: "#11151c",
};

export const HOST_COLORS: number = LIGHT.hosts.length;
