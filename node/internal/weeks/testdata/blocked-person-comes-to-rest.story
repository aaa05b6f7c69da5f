# The voter's device is connected but takes no part in the room, so the blocked person's devices stop relaying to it.
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
cai link
all compare
ana direct cai
ana say ana+cai m1
all compare
ana block cai
all rest 1m
