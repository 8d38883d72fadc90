/**
 * What `vc certs init` prints: the certificates, and what to do with them.
 */
import { dirname, join, relative, resolve } from "node:path";

import { columns, list, type Cell } from "@vclock/toolkit/text";

import type { ServerAddress } from "../settings/address.js";
import { isOnThisMachine } from "../settings/locality.js";
import type { Report } from "../cli/report.js";
import type { View } from "../cli/style.js";
import { AFTER_RENEWAL } from "../settings/security-hint.js";
import { dayOf } from "./authority.js";
import type { Certificates } from "./make.js";

export interface ReportOptions {
  readonly dir: string;
  readonly servers: readonly ServerAddress[];
  /** The path of the config file that is in use. */
  readonly configFile: string | undefined;
  /** Whether the settings name these certificates already. */
  readonly isInUse: boolean;
}

export function certificatesReport(
  { all, isNewAuthority }: Certificates,
  { dir, servers, configFile, isInUse }: ReportOptions,
  { out }: View,
): Report {
  const settings = settingsFor(dir, configFile);
  const rows = all.map(({ name, role, cert, key, hosts, validUntil }): Cell[] => [
    { text: cert },
    { text: key },
    { text: role === "authority" ? "the authority" : [name, ...hosts].join(" ") },
    { text: dayOf(validUntil) },
  ]);
  const heading = ["certificate", "key", "for", "valid until"];
  const elsewhere = servers.filter((server) => !isOnThisMachine(server));
  return {
    document: {
      isNewAuthority,
      certificates: all.map((each) => ({ ...each, validUntil: each.validUntil.toISOString() })),
      settings,
    },
    text: columns([heading.map((text) => ({ text, style: out.dim })), ...rows]),
    remarks: [
      "",
      `Keep ${join(dir, "ca.key")} here, and secret: with it, anybody can make certificates for this cluster.`,
      ...elsewhere.map(({ name, host }) => {
        const files = ["ca.crt", `${name}.crt`, `${name}.key`];
        return `Copy to ${name} at ${host}: ${list(files)}.`;
      }),
      "Copy to clients on other machines: ca.crt.",
      ...(isNewAuthority ? (isInUse ? [] : [addTo(configFile, settings)]) : [AFTER_RENEWAL]),
      "To renew the certificates, or after a change of the servers, run this command again.",
    ],
  };
}

type TlsSettings = Readonly<Record<"tlsCert" | "tlsKey" | "tlsCa", string>>;

/** Paths relative to the folder of the config file, as it takes them. */
function settingsFor(dir: string, configFile: string | undefined): TlsSettings {
  const base = configFile === undefined ? process.cwd() : dirname(resolve(configFile));
  const folder = relative(base, resolve(dir)).replaceAll("\\", "/");
  const path = (name: string): string => (folder === "" ? name : `${folder}/${name}`);
  return { tlsCert: path("{name}.crt"), tlsKey: path("{name}.key"), tlsCa: path("ca.crt") };
}

function addTo(configFile: string | undefined, settings: TlsSettings): string {
  const text = JSON.stringify(settings, undefined, 2);
  if (configFile === undefined) {
    return `\nTo use the certificates, save this as vclock.json, beside the folder of the certificates on each machine:\n${text}\n`;
  }
  const fields = text.split("\n").slice(1, -1).join("\n");
  return `\nTo use the certificates, add these fields to ${configFile}:\n${fields},\n`;
}
