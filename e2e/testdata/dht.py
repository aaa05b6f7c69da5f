"""Runs a private Mainline DHT of libtorrent nodes: dht.py PORT IP...

Prints a JSON line when the routing tables are filled, and ends with stdin.
"""

import sys
import time

import libtorrent  # type: ignore[import]

# A node changes its ID when it learns its address (BEP 42). The others take
# one more round to drop the old ID, and another one to add the new ID.
ROUNDS = 4


def start(ip: str, port: int) -> libtorrent.session:
    """Starts a node that has no seeds and the default rate limits."""
    return libtorrent.session({
        "listen_interfaces": f"{ip}:{port}",
        "dht_bootstrap_nodes": "",
        "dht_ignore_dark_internet": False,  # it would ignore 11.0.0.0/8
        "enable_lsd": False,
        "enable_natpmp": False,
        "enable_upnp": False,
    })


def table_size(node: libtorrent.session) -> int:
    """Returns the number of nodes in a routing table."""
    state = node.save_state().get(b"dht state", {})
    return len(state.get(b"nodes", []))


def introduce(nodes: dict[str, libtorrent.session], port: int) -> None:
    """Has each node query all others, spread over a second."""
    ips = list(nodes)
    for offset in range(1, len(ips)):
        for i, node in enumerate(nodes.values()):
            node.add_dht_node((ips[i - offset], port))
        time.sleep(1 / len(ips))


def main(port: int, ips: list[str]) -> None:
    nodes = {ip: start(ip, port) for ip in ips}
    while min(map(table_size, nodes.values())) < len(ips) / 2:
        introduce(nodes, port)
    for _ in range(ROUNDS):
        introduce(nodes, port)
    print('{"event": "ready"}', flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2:])
