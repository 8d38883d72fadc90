/** A Yjs document in IndexedDB, which syncs with y-websocket. */
import { IndexeddbPersistence } from "y-indexeddb";
import { WebsocketProvider } from "y-websocket";
import { Doc } from "yjs";

export class YjsCopy {
  readonly doc: Doc = new Doc();
  readonly persistence: IndexeddbPersistence;
  readonly #provider: WebsocketProvider;

  /** @param name of the database */
  constructor(name: string, room: string) {
    this.persistence = new IndexeddbPersistence(name, this.doc);
    const options = { connect: false, disableBc: true };
    this.#provider = new WebsocketProvider(`ws://${location.host}`, room, this.doc, options);
  }

  /** Resolves when the document has what the server has. */
  connect(): Promise<unknown> {
    return new Promise((resolve) => {
      this.#provider.once("sync", resolve);
      this.#provider.connect();
    });
  }

  /** y-indexeddb does not report its writes. An empty transaction ends after all earlier ones. */
  async stored(): Promise<unknown> {
    const { db } = await this.persistence.whenSynced;
    return new Promise((resolve) =>
      db?.transaction("updates").addEventListener("complete", resolve),
    );
  }

  close(): Promise<unknown> {
    this.#provider.destroy();
    return this.persistence.destroy();
  }
}
