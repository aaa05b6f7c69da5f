# dee2 gets ana2's address while it knows ana2 only from a direct conversation. It must pass the address on in the group too.
all network 200ms 0
ana start 0s
ana create g1 leader
dee start 0s
ana invite g1 dee
dee quit
ana link
ana direct dee
all wait 3s
all sleep 20m
dee start 0s
cai start 0s
dee invite g1 cai
dee link
all compare
all sleep 20m
dee2 start 0s
ana start 0s
all compare
ana crash
cai start 0s
all compare
all sleep 3h
ana2 start 0s
cai start 0s
all compare
