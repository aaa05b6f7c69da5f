// Why each kind of step happens.
import type { Tick } from "../model/textbook";
import { tr } from "./translate";

export const explanations = () => ({
  lamport: {
    start: tr("Messages arrive in different orders, so each needs a number by which all nodes can sort it."),
    write: tr("The timestamp is the author's clock plus one, so the message sorts after everything that its author has seen."),
    final: (node: string, message: string) =>
      tr(
        "{{.Node}} has all the ACKs that it needs: their senders have stored {{.Message}} and will write only higher timestamps. So no earlier message can still come.",
        { Node: node, Message: message },
      ),
  },
  leader: {
    start: tr("Messages arrive in different orders, so one node, the leader, gives each its position."),
    write: tr("The message waits in the queue until a majority has stored its position."),
    final: (node: string, message: string) =>
      tr("{{.Node}} knows that a majority has stored the position of {{.Message}}, so every future leader will keep it.", {
        Node: node,
        Message: message,
      }),
  },
  clock: (node: string, ours: number, { before, timestamp, after }: Tick) =>
    tr(
      "{{.Node}}'s clock is {{.Ours}}; with the textbook's numbers it is max({{.Before}}, {{.Timestamp}}) + 1 = {{.After}}. We add one only on writing. That is enough: a reply still gets a higher timestamp.",
      { Node: node, Ours: ours, Before: before, Timestamp: timestamp, After: after },
    ),
  broadcast: tr("Every node keeps its own list, so every node needs the message."),
  copies: tr("The text goes straight to every node, so that the leader has to send only its position."),
  resent: tr("A message is sent again while it is not final, because its holder cannot know whether the receiver has it."),
  cannotLead: (node: string) =>
    tr("{{.Node}} answers OK only if it could lead. For that it must hear a majority, and follow no leader.", { Node: node }),
  higherTerm: (node: string) =>
    tr("{{.Node}} has seen a higher term, so what it knew is outdated. It steps back and follows.", { Node: node }),
  noMajority: (node: string) =>
    tr("{{.Node}} has not heard a majority for too long, so it steps down. Another leader may exist.", { Node: node }),
  becomesVoter: tr("It now votes, so that the room has enough working voters."),
  tie: (first: string, second: string) =>
    tr("{{.First}} and {{.Second}} have the same timestamp, so every node puts the one with the lower author first.", {
      First: first,
      Second: second,
    }),
  brokenEnd: tr("A promise was broken on the way, because a rule is switched off."),
  goesOn: (node: string, higher: string) =>
    tr(
      "Unlike in the textbook, {{.Node}} goes on despite the OK, because the log of {{.Higher}} is behind or {{.Higher}} did not win in time.",
      { Node: node, Higher: higher },
    ),
  link: tr("Only messages of view members can become final, so a member vouches for the others."),
  late: tr("It missed its place in the timestamp order. Final messages never move, so it goes after them."),
  finalWithoutRule: tr(
    "One rule is switched off. If this order depends on it, the position may not be safe, so compare the lists.",
  ),
  violation: (mistake?: string) =>
    mistake ? tr("The cause is the wrong rule “{{.Mistake}}”.", { Mistake: mistake }) : tr("The nodes have ignored a rule."),
  end: tr("All lists agree as far as they go, because a position became final only when it could no longer change."),
  stuck: tr("Some messages are still waiting. Click one in a queue to see what it needs."),
  waited: tr("Timers run only while time passes, and a silent node can be noticed only by a timer."),
  hidden: tr("A hidden packet has brought positions that were already final elsewhere."),
  background: tr("Nodes keep comparing their state, because any packet can be lost."),
  crash: tr("Nobody announces a crash. The others notice only that the connection is gone, or that the node is silent."),
  restart: tr("It has only what is on its disk, so it must first fetch what it has missed."),
  freeze: tr("Its connections stay open, so the others notice only silence. They cannot tell slow from dead."),
  thaw: tr("It does not know how long it was away, so it acts on old knowledge until it hears the others."),
  cut: tr("Only nodes that still reach a majority, directly or through another node, can go on. There may be none."),
  mend: tr("The nodes must now compare what they have, because each side has missed the other's messages."),
  hold: tr("Networks can delay any packet, so no rule may depend on how fast one arrives."),
  lose: tr("The sender is not told, so it cannot rely on any single packet. What matters is repeated or fetched later."),
  suspect: tr("The connection is gone, or nothing was heard for too long. Either can also happen to a node that is alive."),
  skipsOK: (node: string) =>
    tr("{{.Node}} suspects every higher node, so it tries to lead without waiting for an OK.", { Node: node }),
  lacksAck: (node: string, message: string, others: string) =>
    tr("{{.Message}} still waits at {{.Node}}, because no ACK from {{.Others}} lists it yet.", {
      Message: message,
      Node: node,
      Others: others,
    }),
  lacksMessage: (node: string, message: string, others: string) =>
    tr("{{.Message}} still waits at {{.Node}}, because the ACKs of {{.Others}} mention a message that has not arrived there.", {
      Message: message,
      Node: node,
      Others: others,
    }),
  tooLong: (node: string, others: string) =>
    tr(
      "{{.Node}} has waited too long for an ACK from {{.Others}}. So it starts to change the view, the nodes whose ACKs count.",
      { Node: node, Others: others },
    ),
  leftOut: (others: string) =>
    tr("A majority has agreed not to wait for the ACKs of {{.Others}} any more, so that a silent node stops nobody.", {
      Others: others,
    }),
  takenIn: (others: string) =>
    tr("A majority has agreed to count the ACKs of {{.Others}} again, because every connected node gets another chance.", {
      Others: others,
    }),
  trust: tr("A suspicion is only a guess, so it ends when heartbeats arrive again."),
  view: tr(
    "A majority has agreed on whose ACKs count from now on. A silent node is left out so that it stops nobody, and gets another chance later.",
  ),
  roles: {
    "pre-candidate": tr("It first asks whether it could win, so that a hopeless attempt disturbs no working leader."),
    candidate: tr("It starts a new term and asks for votes. Each node votes once in a term, so only one can win."),
    leader: tr("A majority has voted for it. Two majorities always share a node, so this term has no other leader."),
    follower: tr("Its attempt to lead is over, so it waits for a leader."),
    observer: tr("Only an odd number of nodes vote, because a further voter would not survive more failures."),
  },
  sent: {
    ACK: tr("An ACK promises that its sender will write nothing at or below this clock. The others need that to finish sorting."),
    FETCH: tr("The node has learned of a message that it lacks, so it asks for it."),
    FETCHED: tr("Any node that has a message can supply it, whether or not it is the author."),
    ELECTION: tr(
      "The highest working node should lead, so a node asks the higher ones to which it has a connection, until it has a leader.",
    ),
    OK: tr(
      "OK says only that a higher node is alive and hears a majority. That node tries to lead only if its log is not behind.",
    ),
    COORDINATOR: tr("The winner announces itself, so that the others stop the election and know whom to follow."),
    ALIVE: tr(
      "ALIVE answers an ELECTION whose sender has no need for one, because a leader is known. An old ELECTION gets it too.",
    ),
    HANDOVER: tr("A higher node has caught up and stayed connected long enough, so the leader passes on its role."),
    PREVOTE: tr("A trial vote shows whether the node could win, before it disturbs anybody with a new term."),
    VOTE: tr("A node votes once in a term, and only for a log as complete as its own, so no final position is lost."),
    APPEND: tr("The leader copies its decisions to the others, because a decision holds only when a majority has stored it."),
    "APPEND-OK": tr("The leader must learn who has stored a decision, because it needs a majority."),
    FEED: tr("Observers do not vote, so they are simply told what was decided."),
    SNAPSHOT: tr("The node is too far behind for single decisions, so it gets a summary."),
    SEAL: tr(
      "The view, the nodes whose ACKs count, must change because one of them is silent or back. First they all stop acknowledging.",
    ),
    CUT: tr("All members must store the old view's last messages, so that the change loses none."),
  } as Record<string, string>,
  received: {
    ACK: tr(
      "The receiver notes the sender's clock. A message waits for such ACKs from all, and for every message that they mention.",
    ),
    ELECTION: tr("The receiver is higher than the sender, so it is now the one who must find a leader."),
    OK: tr("The receiver waits for a higher node, unless that one's log is behind or it does not win in time."),
    COORDINATOR: tr("The receiver now knows whom to follow, so it needs no election."),
  } as Record<string, string>,
});
