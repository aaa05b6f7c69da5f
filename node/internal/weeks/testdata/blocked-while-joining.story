# A device that is blocked while it joins a direct conversation gets no answer, and stops fetching.
all network 200ms 0
ana start 0s
ana create g1 leader
bob start 0s
ana invite g1 bob
bob read g1
all settle
all wait 4s
ana change-roll g1
all wait 4s
ana say g1 m1
ana quit
all wait 50ms
bob accept
bob read g1
bob say g1 m2
bob direct ana
bob say ana+bob m3
bob say ana+bob m4
bob timer ana+bob 20s
all heal
all wait 1s
bob backup
ana start 0s
all wait 3ms
bob say g1 m5
ana timer ana+bob 1h
bob forward m2 g1 m6
all sleep 72h
bob start 0s
all settle
bob read g1
all wait 1s
bob say g1 m7
bob edit m5
bob backup
bob say ana+bob m8
all wait 4s
bob edit m7
bob say ana+bob m9
bob timer ana+bob 1h
all wait 50ms
all wait 50ms
bob reply m6 m10
all wait 1s
bob link
all wait 3ms
bob say ana+bob m11
bob2 reply m8 m12
all wait 50ms
bob accept
all wait 50ms
all settle
all wait 1s
all sleep 3h
all settle
bob2 start 0s
bob2 edit m12
all wait 3ms
ana start 0s
ana timer ana+bob 0s
all wait 3ms
ana crash
bob2 block ana
bob2 edit m10
all settle
bob2 say g1 m13
ana start 0s
all wait 4s
bob start 0s
all wait 4s
box start 0s
bob2 mailbox own stores
all wait 50ms
bob forward m10 g1 m14
all wait 50ms
bob2 file g1 m15
all wait 1s
bob2 say g1 m16
bob/phone reply m13 m17
all wait 4s
all rest 1m0s
