# A video reaches a member who never meets its sender.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all compare
all sleep 3h
ana start 0s
cai start 0s
ana invite g1 cai
ana video g1 m1
all compare
all sleep 3h
cai start 0s
bob start 0s
all compare
