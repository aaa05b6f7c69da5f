# Two members who joined at different times meet without the creator. They have each other's address, and write no empty entries.
ana start 0s
ana create g1 lamport
bob start 0s
ana invite g1 bob
all wait 5s
bob quit
all wait 3s
all sleep 20h
ana start 0s
cai start 0s
ana invite g1 cai
all wait 5s
cai quit
all wait 3s
all sleep 20h
bob start 0s
cai start 0s
cai say g1 m1
all wait 20s
all rest 1m
all compare
