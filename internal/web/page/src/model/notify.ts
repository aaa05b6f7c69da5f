// Features that require a secure context: home screen installation, the service worker and notifications.
import type { Frame } from "../protocol";
import { t } from "../words";
import { common } from "./saved";
import { toast, update } from "./state";
import { go } from "./view";

declare const trustedTypes: undefined | { createPolicy<T>(name: string, rules: T): T };

let worker: ServiceWorkerRegistration | undefined;

export async function install(): Promise<void> {
  if (!isSecureContext) return;
  const add = (tag: string, attributes: object) => document.head.append(Object.assign(document.createElement(tag), attributes));
  add("link", { rel: "apple-touch-icon", href: "icon.png" });
  // On iOS a home screen app has separate storage, so it must launch the URL with the access code. A manifest would override
  // that URL.
  if ("standalone" in navigator) add("meta", { name: "apple-mobile-web-app-capable", content: "yes" });
  else add("link", { rel: "manifest", href: "manifest.json" });
  const rules = { createScriptURL: (_: string) => "worker.js" };
  const policy = typeof trustedTypes === "undefined" ? rules : trustedTypes.createPolicy("worker", rules);
  try {
    navigator.serviceWorker.onmessage = ({ data }) => go(data);
    await navigator.serviceWorker.register(policy.createScriptURL(""), { scope: "/" });
    worker = await navigator.serviceWorker.ready;
    update();
  } catch {
    // Registration fails in private windows and with untrusted certificates. The page works without a worker.
  }
}

export const mayNotify = () => !!worker && "Notification" in window;

export const notifying = () => mayNotify() && Notification.permission === "granted" && !!common.get("notify");

export async function toggleNotifications(): Promise<void> {
  const on = !notifying();
  if (on && (await Notification.requestPermission()) !== "granted") return toast(t("PageNotifyDenied"));
  common.set("notify", on);
  update();
}

export async function showNotification({ room, title, text }: NonNullable<Frame["notify"]>): Promise<void> {
  if (!worker || !notifying()) return;
  for (const shown of await worker.getNotifications({ tag: room })) shown.close();
  const data = { room, url: location.href };
  if (text) await worker.showNotification(title ?? "", { body: text, tag: room, icon: "icon.png", data });
}
