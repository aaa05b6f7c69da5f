// An encrypted channel to a node. It receives through one streamed HTTP response, and sends one POST at a time.
import { concatBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import type { Call } from "../call";
import type { Enter, Frame, Hello, Server, Transfer } from "../protocol";
import { t } from "../words";
import { keyName } from "./code";
import { type CipherState, initiate } from "./noise";

/** The maximum payload of a frame in bytes, excluding the type byte. */
export const maxPiece = 60_000;
const maxPostBytes = 256_000;
const maxMessageBytes = 32 << 20;
const maxPostMs = 60_000;
/** The page replies to every third heartbeat from the node. This avoids a timer, which hidden tabs throttle. */
const heartbeatMs = 3200;
/** A node sends something at least this often, unless it announces another interval. */
export const nodeBeatMs = 1500;
/** The default idle timeout, used when giving up sooner would not help. */
export const patientMs = 10_000;

/** Frame types, stored in a frame's first byte. */
const [lastPiece, morePieces, fileBytes] = [0, 1, 2];

/** A server and, if it is a mailbox, the id of the room whose tunnel and limits apply. */
export type Route = Server & { room?: string };

/** The server has reached a limit. The message says which one, in the user's language. */
export class Full extends Error {
  /** `limit` is the body of the response. Only a mailbox names a limit there. */
  constructor(limit: string) {
    const texts = { address: t("WebFullAddress"), room: t("WebFullRoom"), link: t("WebFullLink"), mailbox: t("WebFullMailbox") };
    super(new Map(Object.entries(texts)).get(limit) ?? t("PageFull"));
  }
}
/** A mailbox has answered that the member is not connected to it. */
export class MemberOff extends Error {}
export class WrongKey extends Error {}

export class Channel {
  /** When data was last received. */
  heard = Date.now();
  /** The room that the route had at the start. All requests of a channel must name the same one. */
  readonly room?: string;
  /** The interval of the node's heartbeats. */
  beatMs = nodeBeatMs;
  private said = Date.now();
  /** The part of a long `beatMs` after which the page replies. It varies, so that a crowd does not reply all at once. */
  private readonly replyAt = 0.5 + Math.random() / 3;
  private readonly ended = new AbortController();
  private watchdog = 0;
  private reader!: ReadableStreamDefaultReader<Uint8Array>;
  private unread: Uint8Array = new Uint8Array();
  private id!: Uint8Array;
  private sending!: CipherState;
  private receiving!: CipherState;
  private readonly waiting: Uint8Array[] = [];
  private posting?: Promise<void>;

  /** The channel closes when `signal` aborts, or after `patience()` ms without incoming data. */
  constructor(
    readonly server: Route,
    private readonly signal: AbortSignal,
    private readonly patience = () => patientMs,
  ) {
    this.room = server.room;
  }

  /** Performs the Noise handshake. The caller must close the channel, even after a failure. */
  async open(): Promise<void> {
    if (this.signal.aborted) throw new Error("cancelled");
    this.signal.addEventListener("abort", this.close);
    const { first, finish } = initiate();
    this.watch(this.patience());
    const response = await this.post("open", first);
    if (response.status === 503) throw new Full(await response.text());
    if (response.status === 502) throw new MemberOff();
    if (!response.ok || !response.body) throw new Error(`status ${response.status}`);
    this.reader = response.body.getReader();
    const { rs, payload, sending, receiving } = finish(await this.frame());
    if (keyName(rs) !== this.server.key) throw new WrongKey();
    this.id = payload;
    this.sending = sending;
    this.receiving = receiving;
  }

  readonly close = () => {
    clearTimeout(this.watchdog);
    this.signal.removeEventListener("abort", this.close);
    this.ended.abort();
  };

  /** Returns the next message, or bytes of a file. A heartbeat is an empty message. Throws when the channel has ended. */
  async next(): Promise<Frame | Uint8Array> {
    const pieces: Uint8Array[] = [];
    for (;;) {
      const plain = this.receiving.decrypt(await this.frame());
      if (Date.now() - this.said > Math.max(heartbeatMs, this.beatMs * this.replyAt)) this.queue(new Uint8Array());
      if (plain.length === 0) {
        if (pieces.length === 0) return {};
        continue;
      }
      if (plain[0] === fileBytes) return plain.subarray(1);
      if (pieces.push(plain.subarray(1)) * maxPiece > maxMessageBytes) throw new Error("message too long");
      if (plain[0] === lastPiece) return JSON.parse(new TextDecoder().decode(concatBytes(...pieces)));
    }
  }

  send(message: Hello | Enter | Call | Transfer): void {
    const bytes = utf8ToBytes(JSON.stringify(message));
    for (let at = 0; at < bytes.length; at += maxPiece) {
      const kind = at + maxPiece < bytes.length ? morePieces : lastPiece;
      this.queue(concatBytes(Uint8Array.of(kind), bytes.subarray(at, at + maxPiece)));
    }
  }

  /** Returns true once the node has the bytes, and false if the channel has ended. */
  async sendBytes(bytes: Uint8Array): Promise<boolean> {
    for (let at = 0; at < bytes.length; at += maxPiece) {
      this.queue(concatBytes(Uint8Array.of(fileBytes), bytes.subarray(at, at + maxPiece)));
    }
    await this.posting;
    return !this.ended.signal.aborted;
  }

  private queue(plain: Uint8Array) {
    if (this.ended.signal.aborted) return;
    const sealed = this.sending.encrypt(plain);
    this.waiting.push(concatBytes(Uint8Array.of(sealed.length >> 8, sealed.length & 255), sealed));
    this.said = Date.now();
    this.posting ??= Promise.resolve().then(() => this.drain());
  }

  private async drain() {
    while (this.waiting.length > 0 && !this.ended.signal.aborted) {
      let size = this.id.length;
      const batch = this.waiting.filter((frame) => {
        size += frame.length;
        return size <= maxPostBytes;
      });
      this.waiting.splice(0, batch.length);
      const timeout = setTimeout(this.close, maxPostMs);
      const response = await this.post("say", concatBytes(this.id, ...batch)).catch(() => undefined);
      clearTimeout(timeout);
      if (response?.status === 204) continue;
      // Wait briefly before closing, because the node's error may still arrive on the stream.
      await new Promise((resume) => setTimeout(resume, response ? 500 : 0));
      this.close();
    }
    this.posting = undefined;
  }

  /** Posts without custom headers, so that cross-origin requests need no CORS preflight. Only a mailbox reads the query. */
  private post(path: string, body: Uint8Array) {
    const request = { method: "POST", body: body as BodyInit, signal: this.ended.signal };
    return fetch(
      `${this.server.origin}/tertulia/v1/${path}?to=${this.server.key}${this.room ? `&room=${this.room}` : ""}`,
      request,
    );
  }

  private async frame(): Promise<Uint8Array> {
    const [high = 0, low = 0] = await this.take(2);
    return this.take((high << 8) | low);
  }

  private async take(count: number): Promise<Uint8Array> {
    while (this.unread.length < count && !this.ended.signal.aborted) {
      const { value } = await this.reader.read();
      if (!value) break;
      this.heard = Date.now();
      this.watch(Math.max(this.patience(), 2 * this.beatMs));
      this.unread = concatBytes(this.unread, value);
    }
    if (this.unread.length < count || this.ended.signal.aborted) throw new Error("channel ended");
    const taken = this.unread.subarray(0, count);
    this.unread = this.unread.subarray(count);
    return taken;
  }

  /**
   * Restarts the idle timeout. If the timer fires late, the tab was suspended and the node may be fine, so the node gets one
   * more heartbeat interval.
   */
  private watch(ms: number) {
    const due = Date.now() + ms;
    clearTimeout(this.watchdog);
    this.watchdog = setTimeout(() => {
      this.watchdog = setTimeout(this.close, Date.now() - due > 500 ? nodeBeatMs : 0);
    }, ms);
  }
}

export const sleep = (ms: number) => new Promise<void>((resume) => setTimeout(resume, ms));
