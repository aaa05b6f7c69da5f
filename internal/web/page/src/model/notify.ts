// Features that require a secure context: home screen installation, the service worker and notifications. While Web Push is
// unavailable, the page stays connected in the background and shows the node's notifications itself.
import { line } from "../net/calls";
import type { Frame } from "../protocol";
import { t } from "../words";
import { askPush, type Level, level, pushWorker, registerWorker, subscribe, unsubscribe } from "./push";
import { common, saved } from "./saved";
import { chatShown, onEachUpdate, state, toast, update } from "./state";
import { go } from "./view";

let worker: ServiceWorkerRegistration | undefined;
/** The node has this browser's subscription. */
export let pushed = false;
/** The browser's own dialog for adding the page to the home screen. It can be shown once. */
let homeDialog: { prompt(): void } | undefined;
let lastSync = Promise.resolve();

export const onIOS = "standalone" in navigator;

/** Registers the service worker and follows the page's state. `tapped` is the room whose notification has opened the page. */
export async function install(tapped?: string): Promise<void> {
  if (!isSecureContext) return;
  const add = (tag: string, attributes: object) => document.head.append(Object.assign(document.createElement(tag), attributes));
  add("link", { rel: "apple-touch-icon", href: "icon.png" });
  // On iOS a home screen app has separate storage, so it must launch the URL with the access code. Its manifest therefore
  // has no start URL.
  if (onIOS) add("meta", { name: "apple-mobile-web-app-capable", content: "yes" });
  add("link", { rel: "manifest", href: onIOS ? "manifest-ios.json" : "manifest.json" });
  addEventListener("beforeinstallprompt", (event) => (homeDialog = event as Event & { prompt(): void }));
  try {
    navigator.serviceWorker.onmessage = ({ data }) => {
      // The notification that a subscription has ended names no room.
      if (data) tapped = data;
      else void sync();
      update();
    };
    await registerWorker("/");
    worker = await navigator.serviceWorker.ready;
  } catch {
    // Registration fails in private windows and with untrusted certificates. The page works without a worker.
    return;
  }
  onChange(
    () => line ?? state.stage === "name",
    (now) => now && sync(),
  );
  onChange(
    () => document.hidden,
    () => level() && askPush(),
  );
  onChange(
    () => (state.stage === "in" ? !document.hidden && chatShown() && state.head.room : state.stage !== "opening"),
    (now) => now && withdraw(now === true ? undefined : now),
  );
  onChange(
    () => state.online && tapped,
    (room) => {
      if (!room) return;
      tapped = undefined;
      go(room);
    },
  );
  update();
}

/** Calls `run` after each render in which the result of `read` has changed. */
function onChange<T>(read: () => T, run: (now: T) => unknown) {
  let before: T | undefined;
  onEachUpdate(() => {
    const now = read();
    if (now === before) return;
    before = now;
    run(now);
  });
}

/**
 * Subscribes or unsubscribes to match the stored level, which "Forget me" erases. It runs at each sign-in, because the node,
 * the person's id or the browser's subscription may have changed. With `tell`, it reports a failure.
 */
function sync(tell?: boolean): Promise<void> {
  const work = async () => {
    if (!level() || !chosen()) {
      pushed = false;
      return unsubscribe();
    }
    const failure = await subscribe();
    pushed = failure === undefined;
    if (tell && !pushed) toast(`${failure} ${t("PushOnlyOpen")}`);
  };
  lastSync = lastSync.then(work).then(
    () => update(),
    () => {}, // the next sign-in tries again
  );
  return lastSync;
}

export const mayNotify = () => !!worker && "Notification" in window;

/** Returns the user's choice. The setting "notify" is that of earlier versions, and gives no consent to Web Push. */
export function chosen(): Level | undefined {
  if (mayNotify() && Notification.permission === "granted") return level() ?? (common.get("notify") ? "all" : undefined);
}

/** Reports whether the page itself must show notifications in the background. */
export const notifying = () => !!chosen() && !pushed;

export async function choose(next?: Level): Promise<void> {
  if (next && (await Notification.requestPermission()) !== "granted") return toast(t("PageNotifyDenied"));
  common.set("notify");
  saved.set("push", next);
  await sync(true);
}

/** Closes the notifications of a room, or all of this identity. */
async function withdraw(room?: string) {
  const only = room ?? state.door?.roomId;
  for (const from of [worker, await pushWorker()])
    for (const shown of (await from?.getNotifications?.()) ?? [])
      if (only ? shown.data?.room === only : from !== worker) shown.close();
}

export async function showNotification({ room, title, text }: NonNullable<Frame["notify"]>): Promise<void> {
  if (!chosen() || (text && pushed && document.hidden)) return;
  await withdraw(room);
  const data = { room, url: location.href };
  if (text) await worker?.showNotification(title ?? "", { body: text, tag: room, icon: "icon.png", data });
}

export const hasHomeDialog = () => !!homeDialog;

export function showHomeDialog(): void {
  homeDialog?.prompt();
  homeDialog = undefined;
}
