import { database } from "../kit/database";
import { withAccount } from "../kit/server-account";
import type { Entry } from "../kit/entry";
import { SECOND } from "../kit/kernel";
import { timestamp } from "../kit/log-formats";
import { handleAmqpRequest, rabbitmqctl, seedDefaultUser } from "./server";
import { AMQP_PORT } from "./tools";

const HOME = "/var/lib/rabbitmq";
const ACCOUNT = { name: "rabbitmq", home: HOME, folders: { [HOME]: 0o1777 } };

export const IMAGES: readonly Entry[] = [
  database({
    names: "rabbitmq",
    tags: "3.5-13 4.0-3",
    size: 100,
    memory: 130,
    // The second port serves the management UI.
    ports: [AMQP_PORT, 15_672],
    program: "rabbitmq-server",
    startup: 4 * SECOND,
    logFormat: {
      start: ({ process }) => [`${timestamp(process.now)} [info] <0.9.0> Server startup complete`],
    },
    user: ACCOUNT.name,
    image: {
      ...withAccount(ACCOUNT),
      volumes: [HOME],
      onAlpine: withAccount({ ...ACCOUNT, uid: 100, gid: 101 }),
    },
    onStart: seedDefaultUser,
    handleRequest: handleAmqpRequest,
    version: ["4.2.2", (_, version) => version],
    others: "rabbitmq-plugins rabbitmq-queues rabbitmq-upgrade rabbitmqadmin",
    clients: { rabbitmqctl, "rabbitmq-diagnostics": rabbitmqctl },
  }),
];
