// Keeps the browser's Web Push subscription in step with the node.
//
// Each stored identity has a service worker registration of its own, and thus a subscription of its own, so rooms at one
// origin do not affect each other. A subscription is bound to the key of one node. After a failover the page replaces it,
// which ends the old one at the push service, so two members never notify the same browser.
import { ask } from "../net/calls";
import { sleep } from "../net/channel";
import { parseCode } from "../net/code";
import type { PushRequest } from "../protocol";
import { t } from "../words";
import { saved } from "./saved";
import { reason, state } from "./state";

/** "important" means mentions, replies, direct messages, new votes and requests to join. */
export type Level = NonNullable<PushRequest["level"]>;

declare const trustedTypes: undefined | { createPolicy<T>(name: string, rules: T): T };

/** Without the internet, a browser may never finish subscribing. */
const subscribeMs = 20_000;

const rules = { createScriptURL: (_: string) => "worker.js" };
const policy = typeof trustedTypes === "undefined" ? rules : trustedTypes.createPolicy("worker", rules);

export const registerWorker = (scope: string) => navigator.serviceWorker.register(policy.createScriptURL(""), { scope });

const scope = () => `${location.origin}/push/${saved.prefix}`;

export const level = () => saved.get<Level>("push");

export const askPush = (more?: Partial<PushRequest>) =>
  ask({ call: "push", push: { level: level(), visible: !document.hidden, ...more } });

/** Returns the registration that receives this identity's pushes, if there is one. */
export async function pushWorker(): Promise<ServiceWorkerRegistration | undefined> {
  const wanted = scope();
  const found = await navigator.serviceWorker.getRegistration(wanted);
  return found?.scope === wanted ? found : undefined;
}

/** Ends the subscription. If the node cannot be told now, it learns that from the push service at its next push. */
export async function unsubscribe(): Promise<void> {
  const address = scope();
  const worker = await pushWorker();
  const subscription = await worker?.pushManager?.getSubscription();
  if (subscription) await askPush({ level: undefined, subscription: subscription.toJSON() });
  await (await caches.open("push")).delete(address);
  await Promise.allSettled([subscription?.unsubscribe()]);
  await worker?.unregister();
}

async function subscriptionFor(key: string): Promise<PushSubscription> {
  const worker = await registerWorker(scope());
  while (!worker.active) {
    const next = worker.installing ?? worker.waiting;
    if (!next) throw new Error("no worker");
    await new Promise((resolve) => (next.onstatechange = resolve));
  }
  // The worker cannot read localStorage.
  const home = { url: location.href, title: state.door?.room ?? t("AppName"), text: t("PushStopped") };
  await (await caches.open("push")).put(worker.scope, new Response(JSON.stringify(home)));
  const applicationServerKey = Uint8Array.from(atob(key.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
  const old = await worker.pushManager.getSubscription();
  if (old && `${new Uint8Array(old.options.applicationServerKey ?? [])}` === `${applicationServerKey}`) return old;
  await old?.unsubscribe();
  return worker.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
}

/** Subscribes for the connected node. Returns undefined on success, or else the reason, which is empty if it is unknown. */
export async function subscribe(): Promise<string | undefined> {
  const { key } = await askPush();
  const made = key && (await Promise.race([subscriptionFor(key).catch(() => {}), sleep(subscribeMs)]));
  if (!made) return "";
  const secret = parseCode(location.hash)?.secret;
  const { error } = await askPush({ subscription: made.toJSON(), secret, origin: location.origin, browser: navigator.userAgent });
  return error && reason(error);
}
