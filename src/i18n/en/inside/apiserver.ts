/** English messages for the API server's inside view. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

const PROOFS = { certificate: "by its certificate", token: "by its token", nothing: "with no proof" };

export const apiserver = {
  idle: markedCaption(
    "*No request* has come here lately.",
    "Heartbeats are left out. Send a request to see its way.",
  ),
  you: "you",
  newest: "Newest requests",
  requests: "Requests",
  leftOut: "routine traffic is left out",
  send: "Send a request",
  samples: {
    pod: "Create a pod",
    list: "List the pods",
    stranger: "With a wrong token",
    guest: "As a user without rights",
    invalid: "A pod with an invalid name",
  },
  gates: {
    authentication: "Who are you?",
    authorization: "May you?",
    mutation: "Fill in",
    validation: "Is it well formed?",
    admission: "Is it allowed here?",
    storage: "Write it down",
    watch: "Tell who watches",
  },
  lookUp: "Look it up",
  yes: "yes",
  skipped: "not reached",
  unneeded: "nothing to do",
  waiting: "waiting…",
  known: (user: string, proof: keyof typeof PROOFS) => `${user}, ${PROOFS[proof]}`,
  actsAs: (sender: string, user: string) => `${sender}, acting as ${user}`,
  grants: {
    group: (name: string) => `yes, as a member of ${name}`,
    role: (name: string) => `yes, by the role ${name}`,
    node: (_name: string) => "yes, a kubelet needs this for its node",
    always: (_name: string) => "yes, everybody may",
  },
  added: (fields: string) => (fields === "" ? "nothing to add" : `added: ${fields}`),
  stored: (revision: number) => `stored as revision ${revision}`,
  sources: {
    unwritten: "nothing is written",
    read: "from etcd",
    cache: "from its cache",
    checked: "from its cache",
    itself: "not from etcd",
  },
  items: (count: number) => plural(count, "object"),
  nobody: "nobody",
  said: {
    authentication: (user: string) =>
      markedCaption(
        `The request comes from *${user}*.`,
        "The API server first checks who sends it. It does so for components, too.",
      ),
    authorization: (verb: string, resource: string) =>
      markedCaption(`This user *may ${verb} ${resource}*.`, "What no rule allows is forbidden."),
    mutation: (count: number) =>
      markedCaption(
        count === 0
          ? "There is *nothing to fill in*."
          : `The API server fills in *${plural(count, "field")}*.`,
        "Missing fields get their defaults. Then plugins and webhooks may change the object.",
      ),
    validation: markedCaption(
      "The object is *well formed*.",
      "Its names, numbers and required fields follow the rules of its kind.",
    ),
    admission: markedCaption(
      "*No rule of this cluster* is against it.",
      "Quotas, Pod Security, policies and webhooks could say no here.",
    ),
    watch: (count: number) =>
      markedCaption(
        count === 0 ? "*No watcher* has been told." : `The change goes out to *${plural(count, "watcher")}*.`,
        "API servers give no orders. Each component watches, and decides what to do.",
      ),
  },
  storage: {
    written: markedCaption(
      "*etcd* has stored the change.",
      "A majority of its members has it on disk. Only now does the sender get its answer.",
    ),
    unwritten: markedCaption(
      "*Nothing is written* to etcd.",
      "A dry run, a question or a write that changes nothing only gets an answer.",
    ),
    read: markedCaption(
      "The answer is read *from etcd*.",
      "A read changes nothing, so it needs no admission and no validation.",
    ),
    cache: markedCaption(
      "The answer comes *from the cache*.",
      "etcd is not asked. So the answer may be a little old.",
    ),
    checked: markedCaption(
      "The answer comes *from the cache*.",
      "etcd only tells its newest revision, so that the cache is known to be up to date.",
    ),
    itself: markedCaption(
      "This answer *does not come from etcd*.",
      "The API server knows it, or passes the request on.",
    ),
  },
  waits: {
    busy: markedCaption("The request *waits for its turn*.", "The API server works on too many others."),
    webhook: markedCaption("The request *waits for a webhook*.", "Another program has to answer first."),
    etcd: markedCaption(
      "The request *waits for etcd*.",
      "etcd answers only when a majority of its members agrees.",
    ),
    other: markedCaption("The API server *still works on it*."),
  },
  byPlugin: (plugin: string) =>
    markedCaption(`Refused by the plugin *${plugin}*.`, "The object was not written."),
  refused: {
    stranger: markedCaption(
      "Refused: the API server *does not know who asks*.",
      "The sender has no valid token or certificate. Nothing else is checked.",
    ),
    forbidden: markedCaption(
      "Refused: this user *may not do that*.",
      "The API server knows who asks, but no role allows it.",
    ),
    busy: markedCaption("Refused: the API server *cannot take it now*.", "The sender should try again soon."),
    invalid: markedCaption(
      "Refused: the request is *not well formed*.",
      "Nothing was written. For the rest of the cluster it never happened.",
    ),
    quota: markedCaption(
      "Refused: *a quota* does not allow it.",
      "Nothing was written. For the rest of the cluster it never happened.",
    ),
    webhook: markedCaption(
      "Refused: *a webhook* has not agreed.",
      "It said no, or it gave no answer. Nothing was written.",
    ),
    budget: markedCaption(
      "Refused: *a disruption budget* protects this pod.",
      "The eviction itself checks this. The sender may try again later.",
    ),
    missing: markedCaption(
      "There is *no such object*.",
      "The request was allowed, but nothing has this name.",
    ),
    exists: markedCaption(
      "Refused: *the name is taken*.",
      "etcd has this key already. The object there stays as it is.",
    ),
    owned: markedCaption(
      "Refused: *another manager owns this field*.",
      "Leave the field out, or take it over with --force-conflicts.",
    ),
    conflict: markedCaption(
      "Refused: *somebody else changed it first*.",
      "The sender has to read the object again, and try once more.",
    ),
    etcd: markedCaption(
      "The request fails: *etcd has not confirmed it*.",
      "etcd has no majority, is too slow or cannot be reached. A write may still count later.",
    ),
    died: markedCaption(
      "The API server *ended before it answered*.",
      "The sender cannot know what became of its request.",
    ),
    other: markedCaption("The request *fails* here."),
  },
};
