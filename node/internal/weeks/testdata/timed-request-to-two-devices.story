# A timed message in a request is shown although two devices of its reader get it together.
ana start 0s
ana create g1 lamport
cai start 0s
ana invite g1 cai
cai say g1 m1
all settle
ana crash
cai direct ana
cai say ana+cai m2
cai say g1 m3
cai timer ana+cai 20s
all settle
cai leave g1
ana start 0s
cai start 0s
all settle
ana crash
cai say ana+cai m16
cai quit
ana start +240h
ana say g1 m17
ana link
all settle
all sleep 20m
ana2 start 0s
all settle
cai start 0s
ana2 invite g1 cai
cai timer ana+cai 24h
