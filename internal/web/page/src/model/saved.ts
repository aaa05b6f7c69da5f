// What outlives a reload. Each value has a key of its own, so that two tabs do not undo each other's writes.
// Where the browser refuses to store, values last as long as the page.
const unstored = new Map<string, string>();

export class Shelf {
  constructor(readonly prefix: string) {}

  get<T>(name: string): T | undefined {
    try {
      return JSON.parse(unstored.get(this.prefix + name) ?? localStorage.getItem(this.prefix + name) ?? "");
    } catch {
      return undefined;
    }
  }

  /** Without a value, it removes the name. */
  set(name: string, value?: unknown): void {
    const key = this.prefix + name;
    unstored.delete(key);
    try {
      if (value === undefined) localStorage.removeItem(key);
      else localStorage.setItem(key, JSON.stringify(value));
    } catch {
      if (value !== undefined) unstored.set(key, JSON.stringify(value));
    }
  }

  /** Removes all values. */
  clear(): void {
    const mine = (key: string) => key.startsWith(this.prefix);
    for (const key of [...unstored.keys()].filter(mine)) unstored.delete(key);
    try {
      for (const key of Object.keys(localStorage).filter(mine)) localStorage.removeItem(key);
    } catch {
      // Nothing was stored.
    }
  }

  /** Returns the stored values whose names begin so. */
  all<T>(beginning: string): T[] {
    try {
      const keys = Object.keys(localStorage).filter((key) => key.startsWith(this.prefix + beginning));
      return keys.flatMap((key) => this.get<T>(key.slice(this.prefix.length)) ?? []);
    } catch {
      return [];
    }
  }
}

/** What goes for all rooms at this origin. */
export const common = new Shelf("tertulia/");

/** What belongs to the person in one room, or to all conversations of one node's own person. */
export let saved = common;

export function chooseShelf(id: string): void {
  saved = new Shelf(`tertulia/${id}/`);
}
