// File uploads and downloads, each on a separate channel.
import type { Draft, Frame, Refusal, Transfer } from "../protocol";
import { offline, online } from "./calls";
import { Channel, Full, maxPiece } from "./channel";

/** Browsers allow six connections per host. The conversation needs two, and each transfer up to two. */
const maxTransfers = 2;
const uploadStepBytes = 4 * maxPiece;
/** Downloaded chunks are merged into a Blob in batches of this size, so that the browser can move them out of memory. */
const piecesInBlob = 64;
export const pictureTypes = /^image\/(jpeg|png|gif|webp)$/;

/** A browser never runs or shows a blob of this type as a document. */
export const inert = "application/octet-stream";

export type Progress = (share: number) => void;

let running = 0;
const queue: (() => void)[] = [];

/** Runs `work` on a new channel once a transfer slot is free. An urgent transfer goes to the front of the queue. */
async function transfer<T>(
  signal: AbortSignal,
  urgent: boolean,
  work: (channel: Channel, ticket: string) => Promise<T | Refusal>,
): Promise<T | Refusal> {
  if (running < maxTransfers) running++;
  else await new Promise<void>((turn) => (urgent ? queue.unshift(turn) : queue.push(turn)));
  let channel: Channel | undefined;
  try {
    const line = await online();
    channel = new Channel(line.channel.server, signal);
    await channel.open();
    const result = await work(channel, line.entered.ticket);
    // A ticket expires when its connection closes, so treat that as a retryable error.
    return (result as Refusal | undefined)?.code === "expired" ? offline() : result;
  } catch (error) {
    return error instanceof Full ? { code: "busy", text: error.message } : offline();
  } finally {
    channel?.close();
    const next = queue.shift();
    if (next) next();
    else running--;
  }
}

/** Downloads a file. The result has an image MIME type only if the node has validated the picture. */
export function download(what: NonNullable<Transfer["download"]>, signal: AbortSignal, progress?: Progress) {
  return transfer(signal, ["file", "picture", "ogg", "wav"].includes(what.as), async (channel, ticket) => {
    channel.send({ ticket, download: what });
    const blobs: Blob[] = [];
    const pieces: BlobPart[] = [];
    let file: Frame["file"];
    let size = 0;
    for (;;) {
      const got = await channel.next();
      if (got instanceof Uint8Array) {
        size += got.length;
        if (!file || size > file.size) return offline();
        if (pieces.push(got as BlobPart) === piecesInBlob) blobs.push(new Blob(pieces.splice(0)));
        progress?.(size / file.size);
      } else if (got.ended) return got.ended;
      else if (got.file) file = got.file;
      else if (got.done) {
        if (!file || (!file.streamed && size !== (file.size ?? 0))) return offline();
        const type = what.as !== "file" && pictureTypes.test(file.type) ? file.type : inert;
        return new File([...blobs, ...pieces], file.name ?? "", { type });
      }
    }
  });
}

/** Uploads a file. Resolves to undefined once the node has sent the message, or to `unreadable` if reading fails. */
export function upload(file: Blob, name: string, draft: Draft, signal: AbortSignal, progress: Progress, unreadable: Refusal) {
  return transfer<undefined>(signal, true, (channel, ticket) => {
    channel.send({ ticket, upload: { name, size: file.size, draft } });
    const verdict = (async () => {
      for (;;) {
        const got = (await channel.next()) as Frame;
        if (got.ended || got.done) return got.ended;
      }
    })();
    const feed = async () => {
      for (let at = 0; at < file.size; at += uploadStepBytes) {
        const step = file.slice(at, at + uploadStepBytes);
        const bytes = await step.arrayBuffer().catch(() => undefined);
        if (!bytes) return unreadable;
        if (!(await channel.sendBytes(new Uint8Array(bytes)))) break;
        progress((at + step.size) / file.size);
      }
      return verdict;
    };
    return Promise.race([verdict, feed()]);
  });
}
