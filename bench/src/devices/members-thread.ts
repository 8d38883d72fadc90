/** Runs members in a thread. It takes activities as messages, and replies when each has begun. */
import { parentPort, workerData } from "node:worker_threads";
import { type Activity, Members, type SignIn } from "./members.js";

const members = await Members.open(workerData as readonly SignIn[]);
const reply = (): void => parentPort?.postMessage("ready", []);
parentPort?.on("message", (activity: Activity) => void members.begin(activity).then(reply));
reply();
