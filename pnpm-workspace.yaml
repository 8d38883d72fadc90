packages:
  - packages/*
  - apps/*
  - bench
  - examples/*

# A published package depends on a range with ~, so that users get fixes without a release of ours.
catalog:
  "@arethetypeswrong/cli": 0.18.5
  "@babel/core": 7.29.21
  "@changesets/cli": 2.31.1
  "@changesets/parse": 0.4.3
  "@clack/prompts": ~1.9.0
  "@codemirror/view": 6.44.5
  "@fontsource-variable/inter": 5.3.2
  "@keyv/test-suite": 2.1.2
  "@microsoft/api-extractor": 7.60.1
  "@nats-io/jetstream": ~3.3.1
  "@nats-io/kv": 3.3.1
  "@nats-io/obj": ~3.3.1
  "@nats-io/transport-node": ~3.3.1
  "@noble/hashes": ~2.5.1
  "@oclif/core": ~4.14.0
  "@oclif/plugin-help": ~6.3.0
  "@peculiar/x509": ~3.1.0
  "@seriousme/openapi-schema-validator": 2.11.0
  # The version that react-db depends on. The types of two copies do not match.
  "@tanstack/db": 0.15.1
  # The lowest version that @vclock/local allows.
  "@tanstack/db-lowest": npm:@tanstack/db@0.9.2
  "@tanstack/react-db": 0.5.11
  "@tanstack/vue-db": 0.2.1
  "@testing-library/dom": 10.4.2
  "@testing-library/react": 16.3.3
  "@tiptap/core": 3.35.3
  "@tiptap/extension-collaboration": 3.35.3
  "@tiptap/extension-collaboration-caret": 3.35.3
  "@tiptap/extension-unique-id": 3.35.3
  "@tiptap/starter-kit": 3.35.3
  "@types/cross-spawn": 6.0.6
  "@types/node": ^20.19.0
  "@types/oidc-provider": 9.16.1
  "@types/proxy-from-env": 1.0.4
  "@types/react": 19.3.4
  "@types/react-dom": 19.3.0
  "@types/ws": 8.18.2
  ajv: 8.21.0
  axe-core: 4.14.1
  babel-plugin-react-compiler: 1.0.0
  cross-spawn: ~7.0.6
  diff: 9.0.0
  dockerfile-utils: 0.16.3
  express-session: 1.19.0
  fast-check: 4.10.2
  fflate: ~0.8.4
  happy-dom: 21.0.4
  https-proxy-agent: ~9.1.1
  ivya: 1.8.2
  jose: ~6.3.1
  jsdom: 27.3.0
  knip: 6.44.2
  koffi: ~3.3.6
  keyv: 5.6.0
  kubernetes-models: 4.5.1
  lmdb: ~3.5.9
  # It is bundled. 2.1.4 writes other bytes for dates after 2106, and equal values need equal bytes.
  msgpackr: 2.1.3
  node-sqlite3-wasm: 0.8.62
  oidc-provider: 9.16.1
  oxfmt: 0.79.0
  oxlint: 1.94.0
  oxlint-tsgolint: 7.0.2007
  pino: ~10.4.0
  pino-pretty: ~13.2.0
  prom-client: ~15.1.3
  playwright-core: 1.66.1
  preact: 11.3.0
  proxy-from-env: ~2.1.0
  publint: 0.3.25
  react: 19.3.1
  react-dom: 19.3.1
  react-hook-form: 7.94.0
  # The lowest version that useDraftForm allows.
  react-hook-form-lowest: npm:react-hook-form@7.77.0
  recheck: 4.5.0
  reflect-metadata: ~0.2.2
  rolldown: 1.6.0
  turbo: 2.11.11
  typescript: 7.0.2
  unstorage: 1.17.6
  valibot: ~1.6.0
  vite: 8.4.6
  vitest: 4.1.12
  vue: 3.5.48
  ws: ~8.23.4
  y-codemirror.next: 0.3.6
  y-protocols: 1.0.7
  yaml: ~2.9.1
  yjs: ~13.6.33
  zod: 4.6.7

# recheck has a native program for most platforms and JavaScript for the others, so it needs no Java.
ignoredOptionalDependencies:
  - recheck-jar

# Install scripts that may run. koffi, leveldown, lmdb and msgpackr ship prebuilt binaries.
allowBuilds:
  esbuild: false
  koffi: false
  leveldown: false
  lmdb: false
  msgpackr-extract: false
  protobufjs: false
  sqlite3: false
  vue-demi: false
  pnpm: true
