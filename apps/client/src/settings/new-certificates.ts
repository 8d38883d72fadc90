/**
 * How to make new certificates with the authority that the settings name. Another folder would get another authority.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";

import { advice, vc, type Advice } from "../cli/hint.js";
import { fileOf, type TlsSettings } from "./security.js";

export function howToRenew(tls: TlsSettings | undefined): Advice {
  const folders = [tls?.ca, tls?.cert].flatMap((file) => (file ? [dirname(fileOf(file))] : []));
  if (folders.length === 0) return advice`To make certificates:  ${vc("certs init")}`;
  const folder = folders.find((each) => existsSync(join(each, "ca.key")));
  return folder === undefined
    ? advice`To make new certificates, run this on the machine with ca.key, and name its folder:  ${vc("certs init", "--dir", "FOLDER")}`
    : advice`To make new certificates:  ${vc("certs init", "--dir", folder)}`;
}

/** When servers use them. */
export const AFTER_RENEWAL =
  "Servers use new certificates without a restart, except under systemd: restart them there, one at a time.";
