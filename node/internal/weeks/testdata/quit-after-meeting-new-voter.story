# A member that quits right after it met a new only voter waits for the proof of its last final positions.
all network 30ms 0.02
all internet
ana start 0s
ana create g1 lamport
ana approve g1
ana/phone say g1 m1
bob start 0s
ana invite g1 bob
all wait 3s
ana accept
ana convene g1
all wait 50ms
ana ballot g1
bob ballot g1
all wait 4s
ana adjourn g1
ana quit
all wait 3s
all sleep 3h
ana start 0s
ana/phone say g1 m2
ana convene g1
all wait 4s
ana ballot g1
all wait 3ms
ana adjourn g1
ana say g1 m3
bob start 0s
all wait 3s
bob direct ana
bob say ana+bob m4
all compare
all rest 10m
bob crash
bob quit
all wait 3s
all sleep 20m
ana start 0s
ana approve g1
ana video g1 m5
ana approve g1
bob start 0s
all compare
ana describe g1
ana say g1 m6
all compare
all rest 1m
ana quit
all wait 3s
all sleep 30h
ana start 0s
ana title g1
ana title g1
bob start 0s
all compare
ana convene g1
all wait 4s
ana ballot g1
bob ballot g1
ana approve g1
bob/phone say g1 m7
all compare
all rest 1m
ana quit
all wait 3s
all sleep 30h
ana start 0s
ana say g1 m8
ana title g1
dee start 0s
ana invite g1 dee
all compare
ana title g1
dee say g1 m9
all compare
all rest 1m
dee crash
ana quit
all wait 3s
all sleep 3h
dee start 0s
dee say g1 m10
ana start 0s
all wait 3s
dee accept
all compare
all rest 1m
dee quit
all wait 3s
all sleep 3h
ana start 0s
ana say g1 m11
ana/phone say g1 m12
ana accept
ana link
all wait 3s
ana2 say g1 m13
ana2 say g1 m14
ana title g1
all compare
ana2 quit
all wait 3s
all sleep 20m
dee start 0s
dee/phone reply m13 m15
cai start 0s
dee invite g1 cai
all wait 3s
cai direct ana
cai say ana+cai m16
all compare
cai quit
all wait 3s
all sleep 20m
bob start 0s
bob say g1 m17
bob accept
bob say ana+bob m18
bob link
all wait 3s
all compare
all rest 1m
bob quit
all wait 3s
all sleep 30h
bob2 start 0s
dee start 0s
all wait 3s
all compare
dee quit
all wait 3s
all sleep 30h
dee start 0s
dee reply m15 m19
bob start 0s
all wait 3s
dee reply m15 m20
all compare
