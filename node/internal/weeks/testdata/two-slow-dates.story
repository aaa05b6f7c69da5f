# Two starts with different past dates do not shorten a timer.
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
bob start 0s
cai invite g1 bob
bob crash
ana link
all wait 4s
ana2 timer g1 24h
ana2 say g1 m18
bob start -240h
all sleep 3h
bob start -8760h
