/** How a WebSocket carries frames: its binary messages are the byte stream, cut anywhere. */

/** On the HTTP port. */
export const WEBSOCKET_PATH = "/v1/socket";

/** The longest message that a server accepts. */
export const WEBSOCKET_MESSAGE_BYTES_MAX = 65_536;
