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
interface WindowClient {
  url: string;
  focus(): Promise<unknown>;
  navigate(url: string): Promise<unknown>;
  postMessage(room: string): void;
}
declare const self: {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  registration: ServiceWorkerRegistration;
  skipWaiting(): Promise<void>;
  clients: {
    matchAll(options: object): Promise<WindowClient[]>;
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
/** The server replaces this with the path of the page, which may be newer than the worker's own URL. */
const page = "PAGE_PATH";
const servesPage = registration.scope === `${location.origin}/`;
/** How long another version of the page may take to load before the stored one is shown. */
const networkMs = 3000;
const shell = ["", "page.js", "chunk.js", "later.js", "page.css", "later.css", "icon.svg"].map((name) => page + name);

async function store() {
  if (servesPage) {
    await (await caches.open(page)).addAll(shell);
    for (const name of await caches.keys()) if (name !== page && name !== "push") await caches.delete(name);
  }
  await self.skipWaiting();
}

/** Moves the open pages of other versions to this one. They have stored their drafts and unsent messages. */
async function replacePages() {
  for (const client of servesPage ? await self.clients.matchAll({ type: "window" }) : []) {
    const { pathname, hash } = new URL(client.url);
    // The result is not awaited, because the navigation waits until this worker is active.
    if (pathname !== page) client.navigate(page + hash.split("?")[0]).catch(() => {});
  }
}

/** Loads another version of the page past the browser's cache, so that the server can redirect to its current one. */
function otherVersion(url: string): Promise<Response> {
  const stored = () => Response.redirect(page);
  const late = new Promise<Response>((resolve) => setTimeout(() => resolve(stored()), networkMs));
  return Promise.race([fetch(url, { cache: "no-store", redirect: "manual" }).catch(stored), late]);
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
  await registration.showNotification(title, { body: text, tag, icon: `${page}icon.png`, data: { room, url } });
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
self.addEventListener("activate", (event) => event.waitUntil(replacePages()));

self.addEventListener("fetch", (event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (origin !== location.origin) return;
  if (pathname === "/") event.respondWith(Response.redirect(page));
  else if (shell.includes(pathname)) {
    event.respondWith(caches.match(pathname, { ignoreVary: true }).then((stored) => stored ?? fetch(event.request)));
  } else if (event.request.mode === "navigate" && /^\/p\/\w+\/$/.test(pathname))
    event.respondWith(otherVersion(event.request.url));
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
