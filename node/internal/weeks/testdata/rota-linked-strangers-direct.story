# Two newly linked devices recognise each other in the direct conversation of their owners.
all internet
ana start 0s
ana create g1 leader
cai start 0s
ana invite g1 cai
all compare
ana edit m2
all compare
all sleep 3h
ana start 0s
ana convene g1
ana ballot g1
ana adjourn g1
cai start 0s
all compare
all compare
all sleep 20m
cai start 0s
cai direct ana
ana start 0s
all compare
cai file g1 m5
ana file ana+cai m6
all sleep 72h
cai start 0s
cai edit m5
dee start 0s
cai invite g1 dee
cai file g1 m7
all compare
all sleep 3h
cai start 0s
cai link
cai2 edit m5
all compare
all sleep 72h
ana start 0s
ana link
ana edit m6
all compare
all sleep 20m
dee start 0s
cai2 start 0s
cai2 file g1 m16
ana2 start 0s
all compare
