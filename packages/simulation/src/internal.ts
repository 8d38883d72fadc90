/**
 * For the tests of other packages, which bring their own clients. It can change in any minor
 * release.
 */
export { simulateClocks } from "./clocks/simulate-clocks.js";
export { SimulatedCluster } from "./cluster/cluster.js";
export { heal, healOnce, settle } from "./cluster/heal.js";
export { perform } from "./cluster/perform.js";
export { drawSwarm } from "./schedule/swarm.js";
