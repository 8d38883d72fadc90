/** The base class of all errors of this package. */
export abstract class ReplicaError extends Error {
  abstract readonly code: string;
  override get name(): string {
    return this.constructor.name;
  }
}

/** The base class of a store's errors. */
export abstract class StoreError extends ReplicaError {}

/** The store could not read a key. That does not mean that the key is absent. */
export class StoreReadError extends StoreError {
  readonly code = "VC_STORE_READ";
}

/**
 * The value of one key is damaged on disk. Other keys can still be read, and this one can be
 * overwritten or deleted.
 */
export class DamagedValueError extends StoreReadError {
  /** @param key the store's key */
  constructor(
    message: string,
    readonly key: Uint8Array,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/**
 * The store is full, and nothing of the batch was written. Reads still work, and writes do when
 * there is room again.
 */
export class StoreFullError extends StoreError {
  readonly code = "VC_STORE_FULL";
}

/**
 * A write failed, and it is unknown what is on disk. Stop the process; the next start continues
 * from the disk.
 */
export class StoreWriteError extends StoreError {
  readonly code = "VC_STORE_WRITE";
}

/** The store has data that this package did not write: damage, or another format. */
export class StoreDamagedError extends StoreError {
  readonly code = "VC_STORE_DAMAGED";
}

/** The configuration is invalid. The message names the field. */
export class InvalidConfigError extends ReplicaError {
  readonly code = "VC_REPLICA_CONFIG";
  /** Whether the configuration is valid, but the store belongs to another site. */
  readonly isOtherSite: boolean;

  constructor(message?: string, options?: ErrorOptions & { readonly isOtherSite?: boolean }) {
    super(message, options);
    this.isOtherSite = options?.isOtherSite ?? false;
  }
}

/** An invariant is broken by a bug or by bad memory. Stop the process, before it corrupts data. */
export class InvariantError extends ReplicaError {
  readonly code = "VC_INVARIANT";
}
