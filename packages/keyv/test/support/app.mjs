// A web application whose sessions are in vclock. Arguments: the package of Keyv, and a server.
// Prints its port.
import { createServer } from "node:http";
import { callbackify } from "node:util";
import { KeyvVclock } from "@vclock/keyv";
import session from "express-session";

const [keyvPackage, servers] = process.argv.slice(2);
const { Keyv } = await import(keyvPackage);
const keyv = new Keyv({ store: new KeyvVclock({ servers }), namespace: keyvPackage });
keyv.on("error", (error) => console.error(error));

const store = Object.assign(new session.Store(), {
  get: callbackify((id) => keyv.get(id)),
  set: callbackify((id, data) => keyv.set(id, data, data.cookie.originalMaxAge)),
  destroy: callbackify((id) => keyv.delete(id)),
});
const options = { secret: "test", resave: false, saveUninitialized: false };
const sessions = session({ ...options, store, cookie: { maxAge: 600_000 } });

const server = createServer((request, response) =>
  sessions(request, response, () => {
    const [, action, name] = request.url.split("/");
    if (action === "login") request.session.user = name;
    if (request.session.user === undefined) return response.writeHead(401).end();
    if (action === "logout") return request.session.destroy(() => response.end());
    if (action === "visit") request.session.page = name;
    return response.end(`${request.session.user} at ${request.session.page}`);
  }),
);
server.listen(0, "127.0.0.1", () => console.log(server.address().port));
