import { expect, it } from "vitest";
import { renewalMs } from "./token.js";

it("renews a token within its lifetime, even if the device's clock is an hour behind", () => {
  const iat = Math.floor(Date.now() / 1_000) + 3_600;
  const claims = Buffer.from(JSON.stringify({ iat, exp: iat + 600 })).toString("base64url");
  expect(renewalMs(`header.${claims}.signature`)).toBe(540_000);
});
