// Why each kind of step happens.
import type { Tick } from "../model/textbook";

export const reasonsEn = {
  lamport: {
    start: "Messages arrive in different orders, so each needs a number by which all nodes can sort it.",
    write: "The timestamp is the author's clock plus one, so the message sorts after everything that its author has seen.",
    final: (node: string, message: string) =>
      `${node} has all the ACKs that it needs: their senders have stored ${message} and will write only higher timestamps. So no earlier message can still come.`,
  },
  leader: {
    start: "Messages arrive in different orders, so one node, the leader, gives each its position.",
    write: "The message waits in the queue until a majority has stored its position.",
    final: (node: string, message: string) =>
      `${node} knows that a majority has stored the position of ${message}, so every future leader will keep it.`,
  },
  clock: (node: string, ours: number, { before, timestamp, after }: Tick) =>
    `${node}'s clock is ${ours}; with the textbook's numbers it is max(${before}, ${timestamp}) + 1 = ${after}. We add one only on writing. That is enough: a reply still gets a higher timestamp.`,
  broadcast: "Every node keeps its own list, so every node needs the message.",
  copies: "The text goes straight to every node, so that the leader has to send only its position.",
  resent: "A message is sent again while it is not final, because its holder cannot know whether the receiver has it.",
  cannotLead: (node: string) =>
    `${node} answers OK only if it could lead. For that it must hear a majority, and follow no leader.`,
  higherTerm: (node: string) => `${node} has seen a higher term, so what it knew is outdated. It steps back and follows.`,
  noMajority: (node: string) => `${node} has not heard a majority for too long, so it steps down. Another leader may exist.`,
  becomesVoter: "It now votes, so that the room has enough working voters.",
  tie: (first: string, second: string) =>
    `${first} and ${second} have the same timestamp, so every node puts the one with the lower author first.`,
  brokenEnd: "A promise was broken on the way, because a rule is switched off.",
  goesOn: (node: string, higher: string) =>
    `Unlike in the textbook, ${node} goes on despite the OK, because the log of ${higher} is behind or ${higher} did not win in time.`,
  link: "Only messages of view members can become final, so a member vouches for the others.",
  late: "It missed its place in the timestamp order. Final messages never move, so it goes after them.",
  finalWithoutRule: "One rule is switched off. If this order depends on it, the position may not be safe, so compare the lists.",
  violation: (mistake?: string) => (mistake ? `The cause is the wrong rule “${mistake}”.` : "The nodes have ignored a rule."),
  end: "All lists agree as far as they go, because a position became final only when it could no longer change.",
  stuck: "Some messages are still waiting. Click one in a queue to see what it needs.",
  waited: "Timers run only while time passes, and a silent node can be noticed only by a timer.",
  hidden: "A hidden packet has brought positions that were already final elsewhere.",
  background: "Nodes keep comparing their state, because any packet can be lost.",
  crash: "Nobody announces a crash. The others notice only that the connection is gone, or that the node is silent.",
  restart: "It has only what is on its disk, so it must first fetch what it has missed.",
  freeze: "Its connections stay open, so the others notice only silence. They cannot tell slow from dead.",
  thaw: "It does not know how long it was away, so it acts on old knowledge until it hears the others.",
  cut: "Only nodes that still reach a majority, directly or through another node, can go on. There may be none.",
  mend: "The nodes must now compare what they have, because each side has missed the other's messages.",
  hold: "Networks can delay any packet, so no rule may depend on how fast one arrives.",
  lose: "The sender is not told, so it cannot rely on any single packet. What matters is repeated or fetched later.",
  suspect: "The connection is gone, or nothing was heard for too long. Either can also happen to a node that is alive.",
  skipsOK: (node: string) => `${node} suspects every higher node, so it tries to lead without waiting for an OK.`,
  lacksAck: (node: string, message: string, others: string) =>
    `${message} still waits at ${node}, because no ACK from ${others} lists it yet.`,
  lacksMessage: (node: string, message: string, others: string) =>
    `${message} still waits at ${node}, because the ACKs of ${others} mention a message that has not arrived there.`,
  tooLong: (node: string, others: string) =>
    `${node} has waited too long for an ACK from ${others}. So it starts to change the view, the nodes whose ACKs count.`,
  leftOut: (others: string) =>
    `A majority has agreed not to wait for the ACKs of ${others} any more, so that a silent node stops nobody.`,
  takenIn: (others: string) =>
    `A majority has agreed to count the ACKs of ${others} again, because every connected node gets another chance.`,
  trust: "A suspicion is only a guess, so it ends when heartbeats arrive again.",
  view: "A majority has agreed on whose ACKs count from now on. A silent node is left out so that it stops nobody, and gets another chance later.",
  roles: {
    "pre-candidate": "It first asks whether it could win, so that a hopeless attempt disturbs no working leader.",
    candidate: "It starts a new term and asks for votes. Each node votes once in a term, so only one can win.",
    leader: "A majority has voted for it. Two majorities always share a node, so this term has no other leader.",
    follower: "Its attempt to lead is over, so it waits for a leader.",
    observer: "Only an odd number of nodes vote, because a further voter would not survive more failures.",
  },
  sent: {
    ACK: "An ACK promises that its sender will write nothing at or below this clock. The others need that to finish sorting.",
    FETCH: "The node has learned of a message that it lacks, so it asks for it.",
    FETCHED: "Any node that has a message can supply it, whether or not it is the author.",
    ELECTION:
      "The highest working node should lead, so a node asks the higher ones to which it has a connection, until it has a leader.",
    OK: "OK says only that a higher node is alive and hears a majority. That node tries to lead only if its log is not behind.",
    COORDINATOR: "The winner announces itself, so that the others stop the election and know whom to follow.",
    ALIVE: "ALIVE answers an ELECTION whose sender has no need for one, because a leader is known. An old ELECTION gets it too.",
    HANDOVER: "A higher node has caught up and stayed connected long enough, so the leader passes on its role.",
    PREVOTE: "A trial vote shows whether the node could win, before it disturbs anybody with a new term.",
    VOTE: "A node votes once in a term, and only for a log as complete as its own, so no final position is lost.",
    APPEND: "The leader copies its decisions to the others, because a decision holds only when a majority has stored it.",
    "APPEND-OK": "The leader must learn who has stored a decision, because it needs a majority.",
    FEED: "Observers do not vote, so they are simply told what was decided.",
    SNAPSHOT: "The node is too far behind for single decisions, so it gets a summary.",
    SEAL: "The view, the nodes whose ACKs count, must change because one of them is silent or back. First they all stop acknowledging.",
    CUT: "All members must store the old view's last messages, so that the change loses none.",
  } as Record<string, string>,
  received: {
    ACK: "The receiver notes the sender's clock. A message waits for such ACKs from all, and for every message that they mention.",
    ELECTION: "The receiver is higher than the sender, so it is now the one who must find a leader.",
    OK: "The receiver waits for a higher node, unless that one's log is behind or it does not win in time.",
    COORDINATOR: "The receiver now knows whom to follow, so it needs no election.",
  } as Record<string, string>,
};
