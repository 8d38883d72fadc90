// The default, and what the README asks an app to add for Yjs.
const config = require("@react-native/metro-config").getDefaultConfig(__dirname);

config.resolver.resolveRequest = (context, name, platform) => {
  const target = name === "lib0/webcrypto" ? require.resolve("./webcrypto.js") : name;
  return context.resolveRequest(context, target, platform);
};

module.exports = config;
