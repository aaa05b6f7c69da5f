// Runs the textbook's Lamport clock beside the real one. It adds one for each message that a node writes or receives.
import type { Run, RunEvent } from "./types";

/** The textbook's clock before and after an event, and the timestamp that the message would have there. */
export type Tick = { before: number; timestamp: number; after: number };

export class TextbookClocks {
  readonly ticks = new Map<RunEvent, Tick>();
  /** The clock of every node after each step. */
  private readonly clocks: Map<string, number>[] = [];

  constructor(run: Run) {
    const clocks = new Map(run.steps[0]?.states?.map(({ node, clock }) => [node, clock]));
    const timestamps = new Map<string, number>();
    for (const step of run.steps) {
      for (const e of step.events ?? []) {
        const node = e.node ?? "";
        const before = clocks.get(node) ?? 0;
        if (e.event === "write") {
          timestamps.set(e.entry.id, before + 1);
          this.ticks.set(e, { before, timestamp: before + 1, after: before + 1 });
        } else if (e.event === "receive" && e.packet.entries) {
          const timestamp = Math.max(...e.packet.entries.map((entry) => timestamps.get(entry.id) ?? entry.timestamp));
          this.ticks.set(e, { before, timestamp, after: Math.max(before, timestamp) + 1 });
        }
        clocks.set(node, this.ticks.get(e)?.after ?? before);
      }
      this.clocks.push(new Map(clocks));
    }
  }

  at = (step: number, node: string) => this.clocks[step]?.get(node);
}
