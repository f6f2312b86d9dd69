import { TestThread, type ThreadProgram, type Timeout } from "./test-thread";

/** Gives each request the next free thread, in the order of the calls. A thread starts only if it is needed. */
export class ThreadPool<Request, Outcome> {
  readonly #threads: readonly TestThread<Request, Outcome>[];
  readonly #idle: TestThread<Request, Outcome>[];
  readonly #waiting: ((thread: TestThread<Request, Outcome>) => void)[] = [];

  constructor(program: ThreadProgram<Request, Outcome>, size: number) {
    this.#threads = Array.from({ length: size }, () => new TestThread(program));
    this.#idle = [...this.#threads];
  }

  /** Like `TestThread.run`. The wait for a thread does not count toward the timeout. */
  async run(request: Request, seconds: number): Promise<Outcome | Timeout> {
    const thread =
      this.#idle.pop() ??
      (await new Promise<TestThread<Request, Outcome>>((resolve) => this.#waiting.push(resolve)));
    try {
      return await thread.run(request, seconds);
    } finally {
      const next = this.#waiting.shift();
      if (next) next(thread);
      else this.#idle.push(thread);
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#threads.map((thread) => thread.close()));
  }
}
