# Two members without a majority see what the other has read.
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all compare
bob quit
all wait 5s
cai start 0s
ana invite g1 cai
all compare
cai quit
all wait 5s
all sleep 3h
bob start 0s
cai start 0s
cai say g1 m1
all wait 10s
bob read g1
all compare
