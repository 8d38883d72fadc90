// Its published types would change Node's `Buffer` for all other code.
declare module "pouchdb-browser";
