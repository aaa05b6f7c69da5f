// The verbs for Web Push in Chromium. A browser without the internet cannot subscribe, so the test supplies subscriptions.
// The service worker, its events and its notifications are real.
import { eventually } from "./shared.js";

/** Replaces the PushManager's methods. `subscribe` publishes the server key and waits for `window.supply`. */
function standIn() {
  const manager = Object.getOwnPropertyDescriptor(ServiceWorkerRegistration.prototype, "pushManager");
  manager.get = function () {
    const name = `test/${this.scope}`;
    const getSubscription = async () => {
      const kept = JSON.parse(localStorage.getItem(name));
      const unsubscribe = async () => localStorage.removeItem(name);
      return kept && { options: { applicationServerKey: new Uint8Array(kept.key).buffer }, toJSON: () => kept.json, unsubscribe };
    };
    const subscribe = async ({ applicationServerKey: key, userVisibleOnly }) => {
      if (!this.active || !userVisibleOnly || localStorage.getItem(name)) throw new Error("a browser refuses this subscription");
      const json = await new Promise((supply) => Object.assign(window, { supply, serverKey: btoa(String.fromCharCode(...key)) }));
      window.serverKey = undefined;
      if (!json) throw new Error("the push service is unreachable");
      localStorage.setItem(name, JSON.stringify({ key: [...key], json }));
      return getSubscription();
    };
    return { getSubscription, subscribe };
  };
  Object.defineProperty(ServiceWorkerRegistration.prototype, "pushManager", manager);
}

/** Lists in `self.shown` the texts of the notifications that have been shown. */
function recordNotifications() {
  if (self.shown) return;
  self.shown = [];
  const show = ServiceWorkerRegistration.prototype.showNotification;
  ServiceWorkerRegistration.prototype.showNotification = async function (title, options) {
    await show.call(this, title, options);
    self.shown.push(options.body);
  };
}

export function pushVerbs(page) {
  const context = page.context();
  const registrations = new Map();
  let tools;
  const pushRegistration = () =>
    eventually(() => [...registrations.values()].find(({ scopeURL, isDeleted }) => scopeURL.includes("/push/") && !isDeleted));
  /** Runs a function in the worker that receives pushes. */
  const inWorker = async (work, argument) => {
    const worker = await eventually(async () => {
      for (const one of context.serviceWorkers())
        if (await one.evaluate(() => registration.scope.includes("/push/")).catch(() => false)) return one;
    });
    return worker.evaluate(work, argument);
  };
  return {
    /** Must precede the loading of the page. */
    allowPush: async () => {
      await context.grantPermissions(["notifications"]);
      await context.addInitScript(
        `if (isSecureContext && window.ServiceWorkerRegistration) (${standIn})(), (${recordNotifications})()`,
      );
      tools = await context.newCDPSession(page);
      tools.on("ServiceWorker.workerRegistrationUpdated", (update) => {
        for (const one of update.registrations) registrations.set(one.registrationId, one);
      });
      await tools.send("ServiceWorker.enable");
    },
    serverKey: () => eventually(() => page.evaluate("window.serverKey")),
    supply: (subscription) => page.evaluate((json) => void window.supply(json), subscription),
    deliver: async (data) => {
      const { registrationId, scopeURL } = await pushRegistration();
      await inWorker(recordNotifications);
      await tools.send("ServiceWorker.deliverPushMessage", { origin: new URL(scopeURL).origin, registrationId, data });
    },
    /** Waits until the worker has shown a text. Polling getNotifications can make Chromium forget one that it is about to show. */
    notification: (text) => eventually(() => inWorker((text) => self.shown.includes(text), text)),
    /** Taps a notification, and returns the URL that the worker opens, if any. Only a real tap may open or focus a window. */
    tapNotification: (text) =>
      inWorker(async (text) => {
        const notification = (await registration.getNotifications()).find((n) => n.body === text);
        const opened = new Promise((resolve) => {
          clients.openWindow = resolve;
          WindowClient.prototype.focus = () => resolve("");
        });
        dispatchEvent(Object.assign(new NotificationEvent("notificationclick", { notification }), { waitUntil() {} }));
        return opened;
      }, text),
    endSubscription: () =>
      inWorker(() => void dispatchEvent(Object.assign(new ExtendableEvent("pushsubscriptionchange"), { waitUntil() {} }))),
  };
}
