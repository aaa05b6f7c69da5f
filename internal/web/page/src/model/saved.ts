// Persists values in localStorage. Each value has its own key, so that tabs do not overwrite each other's changes. If storage
// is unavailable, values are kept in memory until the page is closed.
const unstored = new Map<string, string>();

export class Shelf {
  constructor(
    readonly prefix: string,
    private readonly area: "localStorage" | "sessionStorage" = "localStorage",
  ) {}

  get<T>(name: string): T | undefined {
    try {
      return JSON.parse(unstored.get(this.prefix + name) ?? window[this.area].getItem(this.prefix + name) ?? "");
    } catch {
      return undefined;
    }
  }

  /** Stores a value, or removes it if `value` is undefined. */
  set(name: string, value?: unknown): void {
    const key = this.prefix + name;
    unstored.delete(key);
    try {
      if (value === undefined) window[this.area].removeItem(key);
      else window[this.area].setItem(key, JSON.stringify(value));
    } catch {
      if (value !== undefined) unstored.set(key, JSON.stringify(value));
    }
  }

  /** Removes the values whose names start with `beginning`, by default all values. */
  clear(beginning = ""): void {
    const mine = (key: string) => key.startsWith(this.prefix + beginning);
    for (const key of [...unstored.keys()].filter(mine)) unstored.delete(key);
    try {
      for (const key of Object.keys(window[this.area]).filter(mine)) window[this.area].removeItem(key);
    } catch {
      // Storage is unavailable, so there is nothing to remove.
    }
  }

  /** Returns the stored values whose names start with `beginning`. */
  all<T>(beginning: string): T[] {
    try {
      const keys = Object.keys(window[this.area]).filter((key) => key.startsWith(this.prefix + beginning));
      return keys.flatMap((key) => this.get<T>(key.slice(this.prefix.length)) ?? []);
    } catch {
      return [];
    }
  }
}

/** Storage shared by all rooms at this origin. */
export const common = new Shelf("tertulia/");

/** Storage for the current user: per room for a visitor, or per node for the node's owner. */
export let saved = common;

/** Like `saved`, but separate for each tab. It outlasts a reload. */
export let savedInTab = common;

export function chooseShelf(id: string): void {
  saved = new Shelf(`tertulia/${id}/`);
  savedInTab = new Shelf(saved.prefix, "sessionStorage");
}
