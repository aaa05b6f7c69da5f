// The service worker. It serves the cached page while the node is unreachable, and handles notification clicks.

// Declared by hand, because TypeScript's worker types cannot be loaded together with the DOM types.
interface WorkerEvent {
  request: Request;
  notification: Notification;
  waitUntil(work: Promise<unknown>): void;
  respondWith(response: Response | Promise<Response>): void;
}
declare const self: {
  addEventListener(type: string, listener: (event: WorkerEvent) => void): void;
  skipWaiting(): Promise<void>;
  clients: {
    matchAll(options: object): Promise<{ url: string; focus(): Promise<unknown>; postMessage(room: string): void }[]>;
    openWindow(url: string): Promise<unknown>;
  };
};

const page = new URL(".", location.href).pathname;
const shell = ["", "page.js", "page.css", "icon.svg"].map((name) => page + name);

async function store() {
  await (await caches.open(page)).addAll(shell);
  for (const name of await caches.keys()) if (name !== page) await caches.delete(name);
  await self.skipWaiting();
}

async function show({ room, url }: { room: string; url: string }) {
  const all = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const open = all.find((client) => client.url === url) ?? all[0];
  open?.postMessage(room);
  await (open ? open.focus() : self.clients.openWindow(url));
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

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(show(event.notification.data));
});

export {};
