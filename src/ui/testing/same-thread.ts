/**
 * In-process replacement for `store/worker-connection`, for tests that need the page's logic and a real cluster but
 * no browser. Wall time advances only while a request is pending.
 */
import "../../late/whole";
import { deliver, Rewound, type ClientHandlers, type ReplyTo } from "../../worker/client/client";
import { Session } from "../../worker/host/session";
import type { PageRequest } from "../../worker/protocol/protocol";

const BEAT_MS = 16;

let handlers: ClientHandlers | undefined;
let session: Session | undefined;
let wall = 0;
let seq = 0;
let waiting = 0;
let isBeating = false;

function post(message: Parameters<typeof deliver>[1]): void {
  if (handlers !== undefined) deliver(handlers, message);
}

function show(): void {
  const frame = session?.frame(seq + 1);
  if (frame?.t === "snapshot" || frame?.t === "frame") {
    seq += 1;
    post(frame);
  }
  const news = session?.terminalNews() ?? [];
  if (news.length > 0) post({ t: "terminal", news });
}

async function beat(): Promise<void> {
  if (isBeating) return;
  isBeating = true;
  while (waiting > 0) {
    wall += BEAT_MS;
    session?.tick(BEAT_MS);
    show();
    await new Promise((resolve) => setImmediate(resolve));
  }
  isBeating = false;
}

export const clusterNow = (): Session["cluster"] => session?.cluster;

export function connect(given: ClientHandlers): void {
  handlers = given;
  session = new Session(() => wall, post);
}

export function disconnected(): void {
  session = undefined;
}

export async function tell<R extends PageRequest>(request: R): Promise<ReplyTo<R>> {
  const asked = session;
  if (asked === undefined || request.t === "bridge" || request.t === "focus")
    throw new Error("no cluster is running");
  waiting += 1;
  try {
    return await new Promise<ReplyTo<R>>((resolve, reject) => {
      const reply = (value: unknown): void => {
        show();
        // The worker responds to each request with its `ReplyTo` type.
        resolve(value as ReplyTo<R>);
        asked.answerLeftBehind();
      };
      asked.handle(request, reply, (error) => reject(new Rewound(error)));
      void beat();
    });
  } finally {
    waiting -= 1;
  }
}
