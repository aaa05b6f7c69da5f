# Two members who do not know of each other meet through the group's channel of the DHT.
all internet
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
all compare
all sleep 3h
ana start 0s
dee start 0s
ana invite g1 dee
all compare
all sleep 3h
bob start 0s
cai start 0s
bob invite g1 cai
all compare
all sleep 20m
cai start 0s
dee start 0s
all compare
