import { expect, it } from "vitest";
import { withoutQuotedSecret } from "./refusal";

it("hides a quoted patch only in the response about a Secret", () => {
  const message = 'patch: Invalid value: "map[data:map[a:tulip!]]": illegal base64 data';
  expect(withoutQuotedSecret("/api/v1/namespaces/a/secrets/db", message)).toBe(
    'patch: Invalid value: "••••": illegal base64 data',
  );
  expect(withoutQuotedSecret("/api/v1/namespaces/a/configmaps/db", message)).toBe(message);
});
