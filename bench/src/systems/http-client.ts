/** The client of all HTTP APIs, so that their figures can be compared. */
import { Client, type Dispatcher } from "undici";

export class HttpClient {
  readonly #client: Client;

  constructor(address: string) {
    this.#client = new Client(`http://${address}`);
  }

  close(): Promise<void> {
    return this.#client.destroy();
  }

  /** The caller reads the body. @throws an error with the body, if the status is not expected */
  protected async request(
    expected: readonly number[],
    options: Dispatcher.RequestOptions,
  ): Promise<Dispatcher.ResponseData> {
    const response = await this.#client.request(options);
    if (expected.includes(response.statusCode)) return response;
    throw new Error(
      `${options.path}: status ${response.statusCode}, ${await response.body.text()}`,
    );
  }
}
