// Loads the views of later.ts.
import { toast, update } from "../model/state";
import { t } from "../words";
import type * as laterViews from "./later";

type Later = typeof laterViews;

/** Unset until the views have been loaded. */
export let later: Later | undefined;
let loading: Promise<void> | undefined;
let importLater: () => Promise<Later>;

/** Says how to import the views. Importing them here would be a cycle, because they use modules that use this one. */
export function setLaterSource(source: () => Promise<Later>): void {
  importLater = source;
}

export function loadLater(): Promise<void> {
  loading ??= importLater().then(
    (loaded) => {
      later = loaded;
      update();
    },
    () => {
      loading = undefined;
    },
  );
  return loading;
}

/** Calls `use` with the views: at once if they are loaded, and otherwise when they arrive. */
export async function withLater(use: (views: Later) => unknown): Promise<void> {
  if (!later) await loadLater();
  if (later) await use(later);
  else toast(t("PageOffline"));
}

export const openMenu: Later["openMenu"] = (of, more) => withLater((views) => views.openMenu(of, more));

export const invite = (call: "invite" | "phones", room: string) => withLater((views) => views.invite(call, room));
