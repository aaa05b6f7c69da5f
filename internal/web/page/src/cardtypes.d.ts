// What the cards of a formal meeting add to the types in protocol.ts. See View in internal/view/cardview.
import "./protocol";

declare module "./protocol" {
  interface Card {
    topic?: string;
    text?: string;
    read?: Action;
    ballots?: { for?: string; label: string; chosen?: string[] }[];
    seats?: number;
    current?: string;
    alert?: string;
  }
  interface CardItem {
    indent?: number;
  }
  interface Action {
    abstain?: boolean;
    totals?: number[];
    cast?: number;
    path?: string[];
  }
  interface Move {
    for?: string;
    abstain?: boolean;
    totals?: number[];
    cast?: number;
  }
  interface CardSpec {
    place?: string;
    chairName?: string;
    secretary?: string;
    conversation?: boolean;
  }
  interface Wall {
    topic?: string;
  }
}
