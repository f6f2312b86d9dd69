import type { Exchange } from "./exchange";

/** A connection's in-flight exchanges, as an intrusive list. */
export class ExchangeList {
  size = 0;
  #newest: Exchange | undefined;

  add(exchange: Exchange): void {
    const older = this.#newest;
    exchange.older = older;
    if (older !== undefined) older.newer = exchange;
    this.#newest = exchange;
    this.size++;
  }

  delete(exchange: Exchange): void {
    const { newer, older } = exchange;
    if (newer === undefined && this.#newest !== exchange) return;
    if (newer === undefined) this.#newest = older;
    else newer.older = older;
    if (older !== undefined) older.newer = newer;
    exchange.newer = undefined;
    exchange.older = undefined;
    this.size--;
  }

  /** Returns the exchanges, oldest first. */
  toArray(): Exchange[] {
    const all: Exchange[] = [];
    for (let x = this.#newest; x !== undefined; x = x.older) all.push(x);
    return all.reverse();
  }
}
