// Keeps the scroll position stable as rows are added and removed. Safari lacks overflow-anchor, so this code does the
// anchoring in all browsers.
import type { Aim } from "../protocol";

/** Within this distance of the bottom, in px, the list scrolls automatically to new messages. */
const slack = 32;
/** A message can be read once this share of it, or this height in px, is in view. */
const legibleShare = 0.8;
const legibleHeight = 60;

export class Scroller {
  following = true;
  private top = 0;
  private height = 0;
  /** The visible messages, each with its last known offsetTop. */
  private anchors: [HTMLElement, number][] = [];
  /** The first loaded message. It is a poor anchor, because its author line may disappear when older messages load. */
  private oldest?: HTMLElement;

  /** `hasEnd` reports whether the loaded rows include the newest message. */
  constructor(
    private readonly box: HTMLElement,
    private readonly hasEnd: () => boolean,
  ) {}

  /** Records the scroll position. Called on scroll and before the rows change. */
  note(): void {
    const { box } = this;
    if (box.clientHeight !== this.height) this.restore();
    else if (Math.abs(box.scrollTop - this.top) >= 1) this.moveTo(box.scrollTop, true);
  }

  /** Scrolls the previously visible messages back into place. If the container was resized, the bottom edge stays fixed. */
  restore(): void {
    const kept = this.anchors.filter(([row]) => row.isConnected);
    const [row, was = 0] = kept.find(([row]) => row !== this.oldest) ?? kept[0] ?? [];
    if (this.following && this.hasEnd()) this.moveTo(this.box.scrollHeight);
    else {
      const shift = (row ? row.offsetTop - was : 0) + this.height - this.box.clientHeight;
      this.moveTo(shift ? this.top + shift : this.box.scrollTop, !shift);
    }
  }

  follow(aim: Pick<Aim, "kind" | "key">): void {
    const { box } = this;
    const row = this.messages().find((row) => row.dataset.key === aim.key);
    const target = aim.kind === "unread" ? (box.querySelector<HTMLElement>(".unread") ?? row) : row;
    if (aim.kind === "place" && this.anchors.some(([row]) => row.isConnected)) this.restore();
    else if (aim.kind === "end" || !target) this.moveTo(aim.kind === "top" ? 0 : box.scrollHeight);
    else if (aim.kind !== "message") this.moveTo(target.offsetTop - 8);
    else {
      this.moveTo(target.offsetTop - Math.max(8, (box.clientHeight - target.offsetHeight) / 2));
      target.animate({ backgroundColor: ["#3aa59766", "#3aa59766", "#3aa59700"] }, 2000);
    }
  }

  /** Keeps the top of a message in its place through the next change. */
  hold(row: HTMLElement): void {
    this.following = false;
    this.anchors = [[row, row.offsetTop]];
  }

  /** Returns the messages in view, topmost first. */
  visible(): HTMLElement[] {
    return this.anchors.map(([row]) => row);
  }

  /** Is like `visible`, but leaves out a message of which only an edge shows, unless there is no other. */
  legible(): HTMLElement[] {
    const rows = this.visible().filter((row) => {
      const bottom = Math.min(row.offsetTop + row.offsetHeight, this.top + this.height);
      const shown = bottom - Math.max(row.offsetTop, this.top);
      return shown >= Math.min(row.offsetHeight * legibleShare, legibleHeight);
    });
    return rows.length > 0 ? rows : this.visible();
  }

  /** Reports whether the top and the end of the list are each less than two screens away. */
  near() {
    const reach = 2 * this.height;
    return { top: this.top < reach, end: this.box.scrollHeight - this.top - this.height < reach };
  }

  messages(): HTMLElement[] {
    return [...this.box.querySelectorAll<HTMLElement>("[data-key]")];
  }

  /** Scrolls to `top` and records the anchors. If already `there`, it leaves scrollTop alone to keep momentum scrolling. */
  private moveTo(top: number, there = false) {
    const { box } = this;
    if (!there) box.scrollTop = top;
    this.top = box.scrollTop;
    this.height = box.clientHeight;
    this.following = this.hasEnd() && box.scrollHeight - this.top - this.height < slack;
    const all = this.messages();
    this.oldest = all[0];
    this.anchors = all
      .filter((row) => row.offsetTop + row.offsetHeight > this.top && row.offsetTop < this.top + this.height)
      .map((row) => [row, row.offsetTop]);
  }
}
