# Two devices that were only shown their removals hold no elections with each other.
all network 30ms 0.02
ana start 0s
ana create g1 lamport
dee start 0s
ana invite g1 dee
ana link
ana timer g1 20s
all wait 50ms
all wait 4s
ana2 timer g1 168h
all wait 4s
all wait 1s
ana cut
bob start 0s
ana2 invite g1 bob
all wait 4s
all heal
all sleep 72h
ana start -3h
ana2 start 0s
dee start 0s
ana2 timer g1 0s
ana2 remove g1 dee
all wait 3ms
all wait 3ms
all wait 3ms
ana remove g1 bob
ana timer g1 0s
all wait 1s
all wait 3ms
ana2 create g2 leader
bob start 0s
all wait 1s
ana invite g2 bob
ana2 invite g2 cai
all rest 1m0s
