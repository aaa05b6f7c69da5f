// Keeps the list still while rows come and go. Safari has no overflow-anchor, so no browser's is used.
import type { Aim } from "../protocol";

/** How far from the end the list still follows it, in px. */
const slack = 32;

export class Scroller {
  following = true;
  private top = 0;
  private height = 0;
  /** The messages in view, and where each was in the list. */
  private anchors: [HTMLElement, number][] = [];
  /** The first message of the list is a poor anchor: it loses its name when older ones come. */
  private oldest?: HTMLElement;

  /** `hasEnd` tells whether the rows reach to the newest message. */
  constructor(
    private readonly box: HTMLElement,
    private readonly hasEnd: () => boolean,
  ) {}

  /** Notes where the person has scrolled to. It is called before the rows change, too. */
  note(): void {
    const { box } = this;
    if (box.clientHeight !== this.height) this.restore();
    else if (Math.abs(box.scrollTop - this.top) >= 1) this.moveTo(box.scrollTop, true);
  }

  /** Puts back what was in view. If the box has changed its height, the lower edge stays. */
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

  /** Tells whether the first and the last row are less than two screens away. */
  near() {
    const reach = 2 * this.height;
    return { top: this.top < reach, end: this.box.scrollHeight - this.top - this.height < reach };
  }

  messages(): HTMLElement[] {
    return [...this.box.querySelectorAll<HTMLElement>("[data-key]")];
  }

  /** Setting scrollTop ends a fling, so that is left out where the list is `there` already. */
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
