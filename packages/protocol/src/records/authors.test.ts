import { expect, it } from "vitest";
import { authoredId, authorOfId, authorOfKey } from "./authors.js";
import { headKey, isRecordId } from "./layout.js";

it.each(["app:ann", "ci", 'app:auth0|{a}%+"b', "app:a~app:b", "app:%7E", "app:~"])(
  "an id names the author %s, and no other",
  (user) => {
    const id = authoredId("c1~app:bob", user);
    expect(isRecordId(id)).toBe(true);
    expect(authorOfId(id)).toBe(user);
    expect(authorOfKey(`${headKey("i7/", id)}/replies/{r~app:eve}`)).toBe(user);
  },
);

it.each(["k", "{k}", "{k~}", "{k~app:%61nn}", "{k~%}", "{k~app:ann}x", "{k}/{r~app:ann}", "{~a"])(
  "the key %s has no author",
  (key) => expect(authorOfKey(key)).toBeUndefined(),
);
