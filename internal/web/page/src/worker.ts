// The service worker. Its registration for the whole origin serves the cached page while the node is unreachable. Its other
// registrations each receive the pushes of one identity; see model/push.ts.

// Declared by hand, because TypeScript's worker types cannot be loaded together with the DOM types.
interface WorkerEvent {
  request: Request;
  notification: Notification;
  data: { json(): Note } | null;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Response | Promise<Response>): void;
}
declare const self: {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  registration: ServiceWorkerRegistration;
  skipWaiting(): Promise<void>;
  clients: {
    matchAll(options: object): Promise<{ url: string; focus(): Promise<unknown>; postMessage(room: string): void }[]>;
    openWindow(url: string): Promise<unknown>;
  };
};

/** The payload of a push. A notification replaces the previous one with the same tag. */
interface Note {
  room: string;
  title: string;
  text: string;
  tag: string;
}

const { registration } = self;
const page = new URL(".", location.href).pathname;
const shell = ["", "page.js", "page.css", "later.css", "icon.svg"].map((name) => page + name);

async function store() {
  if (registration.scope === `${location.origin}/`) {
    await (await caches.open(page)).addAll(shell);
    for (const name of await caches.keys()) if (name !== page && name !== "push") await caches.delete(name);
  }
  await self.skipWaiting();
}

/**
 * Shows a push or, without one, that the subscription has ended. Only the page can renew it, because that takes the encrypted
 * channel. Each push must show a notification, or the browser revokes the subscription.
 */
async function notify(note?: Note) {
  const home = await (await caches.match(registration.scope))?.json();
  const { room = "", title = "", text, tag = "ended", url = "/" } = { ...home, ...note };
  // Some browsers ignore the tag, and others replace a notification without a sound.
  for (const shown of await registration.getNotifications({ tag })) shown.close();
  await registration.showNotification(title, { body: text, tag, icon: "icon.png", data: { room, url } });
}

/** Focuses a window that has the access code of `url`, or opens one, and makes it show the room. */
async function show({ room, url }: { room: string; url: string }) {
  const all = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const code = (address: string) => address.split(/[#?]/)[1];
  const open = all.find((client) => code(client.url) === code(url));
  open?.postMessage(room);
  await (open ? open.focus() : self.clients.openWindow(room ? `${url}?room=${room}` : url));
}

self.addEventListener("install", (event) => event.waitUntil(store()));

self.addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (origin !== location.origin) return;
  if (pathname === "/") event.respondWith(Response.redirect(page));
  else if (shell.includes(pathname)) {
    event.respondWith(caches.match(pathname, { ignoreVary: true }).then((stored) => stored ?? fetch(event.request)));
  }
});

// One push at a time, so that the later of two with the same tag stays.
let lastPush = Promise.resolve();
self.addEventListener("push", (event) => {
  const next = () => notify(event.data?.json());
  lastPush = lastPush.then(next, next);
  event.waitUntil(lastPush);
});
self.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(notify()));

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(show(event.notification.data));
});

export {};
