// A size-limited LRU cache of small pictures.
import { temporary } from "../net/calls";
import { sleep } from "../net/channel";
import { download } from "../net/transfer";
import type { Refusal, Transfer } from "../protocol";

const maxPictures = 300;
const maxBytes = 32 << 20;
const maxTries = 5;

export type Picture = NonNullable<Transfer["download"]>;

/** A picture's object URL, the node's error, or undefined if the node did not respond. */
type Loaded = string | Refusal | undefined;

/** Ordered from least to most recently used. */
const cache = new Map<string, { url: string; size: number }>();
const loading = new Map<string, { url: Promise<Loaded>; stop: AbortController; users: number }>();
let bytes = 0;

/** Loads a picture. Concurrent callers share one download, which is cancelled once all their signals have aborted. */
export async function picture(what: Picture, signal: AbortSignal): Promise<Loaded> {
  const key = `${what.as}/${what.room}/${what.id}`;
  const kept = cache.get(key);
  if (kept) {
    cache.delete(key);
    cache.set(key, kept);
    return kept.url;
  }
  const stop = new AbortController();
  const load = loading.get(key) ?? { url: fetchPicture(key, what, stop.signal), stop, users: 0 };
  loading.set(key, load);
  load.users++;
  signal.addEventListener("abort", () => {
    if (--load.users > 0) return;
    load.stop.abort();
    loading.delete(key);
  });
  return load.url;
}

async function fetchPicture(key: string, what: Picture, signal: AbortSignal): Promise<Loaded> {
  for (let tries = 0; tries < maxTries && !signal.aborted; tries++) {
    const got = await download(what, signal);
    if (got instanceof Blob) return keep(key, got);
    if (!temporary(got)) return got;
    await sleep(500 * 2 ** tries);
  }
}

function keep(key: string, blob: Blob): string {
  for (const [old, { url, size }] of cache) {
    if (cache.size < maxPictures && bytes + blob.size <= maxBytes) break;
    cache.delete(old);
    bytes -= size;
    URL.revokeObjectURL(url);
  }
  const url = URL.createObjectURL(blob);
  cache.set(key, { url, size: blob.size });
  bytes += blob.size;
  return url;
}
