// The arguments of the sentences in both dictionaries.

/** One or more nodes, joined as in "n1 and n2". */
export type Who = { names: string; many: boolean };
export type WaitFacts = { nodes: string; leader?: string; need?: number; timestamp: number };

/** Returns the nodes' names, followed by the form of the verb that agrees with them. */
export const subject = (who: Who, singular: string, plural: string) => `${who.names} ${who.many ? plural : singular}`;
